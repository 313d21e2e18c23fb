/** Measures how quickly applicants are notified. */
package org.chancery.perf.notifications;
