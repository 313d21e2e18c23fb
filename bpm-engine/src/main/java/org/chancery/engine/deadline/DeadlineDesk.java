package org.chancery.engine.deadline;

import org.chancery.engine.Deadlines;

/** The face of deadlines. */
public final class DeadlineDesk implements Deadlines {}
