package org.chancery.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.lang.ArchRule;

/** Keeps libraries that we want to lose or to upgrade in few places. */
class LibraryArchitectureTest extends ArchitectureRules {

    LibraryArchitectureTest() {
        super("org.chancery..");
    }

    /** Operaton's REST API and the OpenAPI library still use Jackson 2. Both versions share the annotations. */
    static final ArchRule JACKSON_2_ONLY_WHERE_A_LIBRARY_NEEDS_IT = noClasses()
            .that()
            .resideOutsideOfPackage("org.chancery.engine.rest")
            .and()
            .haveNameNotMatching(".*\\.OpenApi(Configuration|Importer).*")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("com.fasterxml.jackson.core..", "com.fasterxml.jackson.databind..");
}
