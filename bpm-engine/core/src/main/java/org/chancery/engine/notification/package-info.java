/** Notifies applicants about their cases. */
package org.chancery.engine.notification;
