package org.chancery.engine;

/** How a draft comes into force. */
public interface Enactments {}
