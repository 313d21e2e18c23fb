package org.chancery.startup;

import java.util.List;

/** A paragraph that a node prints when it is ready, if it is a bean. */
public record StartupNotice(List<String> lines) {}
