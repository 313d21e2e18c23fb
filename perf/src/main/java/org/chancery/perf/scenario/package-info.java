/** Measures how long an analyst waits for scenario runs. */
package org.chancery.perf.scenario;
