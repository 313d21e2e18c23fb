/** The legal clock of cases: limits, lawful pauses, and who is late. */
package org.chancery.engine.deadline;
