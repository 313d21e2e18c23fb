package org.chancery.engine;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A method of the {@link Workplace} or the {@link Workbench} that changes something. In a cluster it is done once, by whoever leads, and what it
 * changed can be read at this node when it returns; all other methods are answered from this node's own state.
 *
 * <p>It commits one record, or none. It returns nothing, or that record's {@linkplain RecordId id}, which then names
 * what it made: the next leader can tell no more to somebody who lost the first answer. Its arguments travel as JSON, and
 * no other method of its face that changes something has its name.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Changes {}
