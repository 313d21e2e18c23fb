/** The interface through which a module registers its services and background tasks. */
package org.chancery.engine.module;
