/** Views for testing a draft against past cases: progress, changes and affected cases. */
package org.chancery.console.backtest;
