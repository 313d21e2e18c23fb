package org.chancery.engine.papers;

import org.chancery.engine.Papers;

/** The face of papers. */
public final class PaperDesk implements Papers {}
