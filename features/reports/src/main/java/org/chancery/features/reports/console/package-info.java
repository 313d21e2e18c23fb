/** Reports on case deadlines and step targets. */
package org.chancery.features.reports.console;
