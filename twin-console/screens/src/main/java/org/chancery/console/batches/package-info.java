/** Batch operations for process operators: dry run, start and progress. */
package org.chancery.console.batches;
