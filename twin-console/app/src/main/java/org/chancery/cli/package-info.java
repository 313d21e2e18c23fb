/** The {@code chancery} command line. No other package depends on it. */
package org.chancery.cli;
