/** User tasks, and the authorisation that applies to claiming and completing them at every entry point. */
package org.chancery.engine.task;
