/** Configures Operaton to run behind the commit gate, and turns its history events into transitions. */
package org.chancery.engine.operaton;
