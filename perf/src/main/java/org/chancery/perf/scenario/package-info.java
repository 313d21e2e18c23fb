/** How long an analyst waits for scenarios. */
package org.chancery.perf.scenario;
