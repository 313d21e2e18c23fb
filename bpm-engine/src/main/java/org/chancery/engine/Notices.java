package org.chancery.engine;

/** What applicants are told of their cases. */
public interface Notices {}
