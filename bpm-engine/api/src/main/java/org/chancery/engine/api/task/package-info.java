/** User tasks and inboxes. */
@NullMarked
package org.chancery.engine.api.task;

import org.jspecify.annotations.NullMarked;
