/** The successive households (tenancies) of devices: keys, moves and erasure (ADR 0056). */
package org.chancery.features.city.engine.household;
