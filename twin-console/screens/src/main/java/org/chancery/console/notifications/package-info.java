/** Notifications for applicants, on screen and by e-mail. */
package org.chancery.console.notifications;
