/** Parsed processes, and the checks that a module adds to a deployment. */
package org.chancery.engine.spi.model;
