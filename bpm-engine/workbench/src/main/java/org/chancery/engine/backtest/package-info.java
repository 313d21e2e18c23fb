/**
 * Simulates past cases from their records under different model files (ADR 0045), and re-evaluates past decisions. The
 * {@code conformance} package parses models and evaluates FEEL and DMN; this package moves the tokens.
 */
package org.chancery.engine.backtest;
