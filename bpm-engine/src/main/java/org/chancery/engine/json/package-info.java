/** The engine's shared JSON mapper. */
package org.chancery.engine.json;
