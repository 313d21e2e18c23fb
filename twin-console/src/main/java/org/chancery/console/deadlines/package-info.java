/** The screen on which supervisors see what is late, or about to be. */
package org.chancery.console.deadlines;
