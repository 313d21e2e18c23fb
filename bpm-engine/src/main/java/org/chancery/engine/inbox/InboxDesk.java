package org.chancery.engine.inbox;

import org.chancery.engine.Inboxes;

/** The face of inboxes. */
public final class InboxDesk implements Inboxes {}
