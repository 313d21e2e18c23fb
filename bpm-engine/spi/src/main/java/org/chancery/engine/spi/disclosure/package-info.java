/** The gate that a module asks before it shows personal or closed data. */
package org.chancery.engine.spi.disclosure;
