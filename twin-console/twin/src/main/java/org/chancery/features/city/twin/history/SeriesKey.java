package org.chancery.features.city.twin.history;

/** Identifies the time series of one attribute of one device. */
record SeriesKey(String device, String attribute) {}
