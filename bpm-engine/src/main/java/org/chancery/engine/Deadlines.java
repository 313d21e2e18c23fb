package org.chancery.engine;

/** The legal clock of cases: limits, lawful pauses, and who is late. */
public interface Deadlines {}
