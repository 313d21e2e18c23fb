package org.chancery.engine.notice;

import org.chancery.engine.Notices;

/** The face of notices. */
public final class NoticeDesk implements Notices {}
