/** A draft held against past cases: the run with its progress, what would change, and for whom. */
package org.chancery.console.backtest;
