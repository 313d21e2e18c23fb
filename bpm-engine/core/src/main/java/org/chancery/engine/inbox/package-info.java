/** Task inboxes: search, filters and bulk actions. */
package org.chancery.engine.inbox;
