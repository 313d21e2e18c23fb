package org.chancery.engine;

/** What the ledger tells of how a service runs. */
public interface Insights {}
