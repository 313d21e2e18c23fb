package org.chancery.engine;

/** How often and how long, against what was promised. */
public interface Statistics {}
