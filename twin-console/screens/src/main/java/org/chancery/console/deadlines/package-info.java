/** The supervisors' view of overdue and at-risk cases. */
package org.chancery.console.deadlines;
