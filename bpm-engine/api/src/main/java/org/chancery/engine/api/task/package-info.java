/** User tasks and inboxes. */
package org.chancery.engine.api.task;
