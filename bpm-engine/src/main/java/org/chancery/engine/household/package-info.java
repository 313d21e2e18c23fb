/** The households that devices have had: their keys, their moves and their erasure (ADR 0056). */
package org.chancery.engine.household;
