/** The histories of cases as event logs for the process mining tools of others: XES and OCEL 2.0 (ADR 0047). */
package org.chancery.console.eventlog;
