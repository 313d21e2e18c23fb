/** Reports on case deadlines and step targets. */
package org.chancery.console.reports;
