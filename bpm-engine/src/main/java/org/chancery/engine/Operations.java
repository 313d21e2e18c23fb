package org.chancery.engine;

/** Mending running cases: incidents, variables, tokens, versions. */
public interface Operations {}
