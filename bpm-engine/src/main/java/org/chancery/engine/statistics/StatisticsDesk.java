package org.chancery.engine.statistics;

import org.chancery.engine.Statistics;

/** The face of statistics. */
public final class StatisticsDesk implements Statistics {}
