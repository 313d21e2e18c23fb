/** Acts of process operators on many cases at once: the dry run, the order, the progress. */
package org.chancery.console.batches;
