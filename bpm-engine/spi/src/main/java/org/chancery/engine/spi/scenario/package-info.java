/** The sentences that a module adds to the scenario language. */
package org.chancery.engine.spi.scenario;
