package org.chancery.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Declares the external tools that a test class or method needs. This is the only way to skip a test.
 *
 * <p>If a tool is missing, the test is skipped and the run summary says how to install the tool. If the environment
 * variable {@code CHANCERY_CI} is {@code true}, the test fails instead.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@ExtendWith(RequiredToolsCondition.class)
public @interface Requires {

    Tool[] value();
}
