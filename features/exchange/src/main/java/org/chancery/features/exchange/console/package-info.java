/** The catalogue, the screen for endpoints, and {@code /api/exchange}. */
package org.chancery.features.exchange.console;
