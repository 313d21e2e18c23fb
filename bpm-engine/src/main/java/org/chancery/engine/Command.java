package org.chancery.engine;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a state-changing method of a service in {@link BackOfficeServices} or {@link WorkbenchServices}. In a cluster
 * the leader executes it exactly once, and its changes are readable on the calling node when it returns. All other
 * methods are served from local state.
 *
 * <p>The method commits at most one record. It returns nothing or that record's {@linkplain RecordId id}, which also
 * identifies what it created, because the next leader can return nothing else if the first response is lost. Its
 * arguments are serialised as JSON, and its name must be unique among the service's commands.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Command {}
