/** Measures the precision and recall of the alert rules on labelled data (ADR 0052). */
package org.chancery.perf.alerts;
