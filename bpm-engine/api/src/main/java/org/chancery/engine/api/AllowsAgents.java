package org.chancery.engine.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Lets an agent call a service method for the applicant of a case. The method's first parameter is the caller, and its
 * second is the case number or, with {@link RouteById}, the id of a task.
 *
 * <p>If the caller has a valid mandate for the case's service, the implementation receives the applicant, with the
 * caller as {@link Actor#agent}. Otherwise, and in every method without this annotation, callers act only for
 * themselves.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface AllowsAgents {}
