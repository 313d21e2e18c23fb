package org.chancery.engine.operation;

import org.chancery.engine.Operations;

/** The face of operations. */
public final class OperationDesk implements Operations {}
