/** Proposes signal timings from turning counts, with SUMO and its tools as batch jobs. */
package org.chancery.features.city.planning;
