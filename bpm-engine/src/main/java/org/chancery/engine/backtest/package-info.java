/**
 * Plays past cases again from their records, under other files (ADR 0045), and evaluates a past decision again. Models
 * are read, and FEEL and DMN computed, by {@code conformance}; the tokens are moved here.
 */
package org.chancery.engine.backtest;
