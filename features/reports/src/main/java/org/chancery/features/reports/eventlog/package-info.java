/** Exports case histories as XES and OCEL 2.0 event logs for external process mining tools (ADR 0047). */
package org.chancery.features.reports.eventlog;
