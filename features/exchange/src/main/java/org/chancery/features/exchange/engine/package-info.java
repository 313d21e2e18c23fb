/** Declarations, calls, offers, feeds and the register of endpoints. */
package org.chancery.features.exchange.engine;
