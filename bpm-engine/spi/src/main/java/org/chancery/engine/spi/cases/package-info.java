/** What a module can read and change of a case within the engine's transaction. */
package org.chancery.engine.spi.cases;
