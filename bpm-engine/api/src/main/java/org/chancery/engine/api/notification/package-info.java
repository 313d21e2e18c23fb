/** Notifications and the channels that deliver them. */
package org.chancery.engine.api.notification;
