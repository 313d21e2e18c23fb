/** The interface through which a module registers its services and background tasks. Start here. */
package org.chancery.engine.spi.module;
