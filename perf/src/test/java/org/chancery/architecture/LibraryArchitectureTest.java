package org.chancery.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.lang.ArchRule;
import java.util.stream.Stream;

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

    /** Our version of Operaton is no longer maintained. An upgrade has to revisit these packages, and no others. */
    static final ArchRule OPERATON_INTERNALS_ONLY_IN_KNOWN_PACKAGES = noClasses()
            .that()
            .resideOutsideOfPackages(Stream.of("""
                    flow operaton recovery scripting
                    admin archive cases delegation deployment documents inbox message node notification persistence rest
                    shard sla task waiting
                    lab sandbox scenario workbench""".split("\\s+"))
                    .map(name -> "org.chancery.engine." + name)
                    .toArray(String[]::new))
            .and()
            .resideOutsideOfPackage("org.chancery.perf..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.operaton.bpm.engine..impl..");
}
