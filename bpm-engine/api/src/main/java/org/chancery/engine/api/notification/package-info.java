/** Notifications and the channels that deliver them. */
@NullMarked
package org.chancery.engine.api.notification;

import org.jspecify.annotations.NullMarked;
