/** The legal clock of cases: time limits, permitted pauses and overdue cases. */
package org.chancery.engine.sla;
