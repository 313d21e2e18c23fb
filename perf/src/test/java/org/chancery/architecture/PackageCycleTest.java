package org.chancery.architecture;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import org.junit.jupiter.api.Test;

class PackageCycleTest {

    /** Every package is its own slice, including root packages and nested packages. */
    @Test
    void packagesHaveNoCycles() {
        slices().matching("org.(**)").should().beFreeOfCycles().check(RepositoryClasses.mainCode("org.chancery.."));
    }
}
