/** The benchmark of a large register. */
package org.chancery.perf.registers;
