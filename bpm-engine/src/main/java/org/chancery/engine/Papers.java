package org.chancery.engine;

/** What lies in a case's folder besides its forms: drafts, attachments, comments, the office's own status. */
public interface Papers {}
