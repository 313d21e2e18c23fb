/** The gate through which personal and closed data leaves the engine. */
package org.chancery.engine.disclosure;
