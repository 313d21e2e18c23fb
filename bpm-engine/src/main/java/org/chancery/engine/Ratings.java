package org.chancery.engine;

/** What applicants say of cases that have ended (好差评). */
public interface Ratings {}
