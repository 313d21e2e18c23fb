/** Putting a draft in force by two persons, on a date; and keeping every other way shut (ADR 0046). */
package org.chancery.engine.enactment;
