/** The entry point of {@code ./chancery bench}. */
package org.chancery.perf.cli;
