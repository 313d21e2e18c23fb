package org.chancery.engine;

/** Who works where, who stands in for whom, and handing tasks over. */
public interface Duties {}
