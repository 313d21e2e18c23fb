package org.chancery.twin.history;

/** Identifies the time series of one attribute of one device. */
record Series(String device, String attribute) {}
