package org.chancery.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Allows a test class or method to use an expensive fixture in the fast tier. {@code TestTierArchitectureTest} limits
 * how many may.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
public @interface KeepInFastTier {

    /** Why the test is worth its cost on every run, usually the invariant that it guards. */
    String value();
}
