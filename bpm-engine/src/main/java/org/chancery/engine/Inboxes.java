package org.chancery.engine;

/** Finding tasks among many, and acting on many at once. */
public interface Inboxes {}
