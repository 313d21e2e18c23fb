/** {@code ./chancery bench gate}: the cost of committing every transaction through a quorum. */
package org.chancery.perf.gate;
