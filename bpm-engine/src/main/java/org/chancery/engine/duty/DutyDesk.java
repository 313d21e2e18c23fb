package org.chancery.engine.duty;

import org.chancery.engine.Duties;

/** The face of duties. */
public final class DutyDesk implements Duties {}
