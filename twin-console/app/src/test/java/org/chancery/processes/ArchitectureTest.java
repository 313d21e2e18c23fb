package org.chancery.processes;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "org.chancery.processes", importOptions = DoNotIncludeTests.class)
class ArchitectureTest {

    /** Allows only the root packages of other modules, and no framework except the JSON parser. */
    @ArchTest
    static final ArchRule servicesUseOnlyPublicApis = noClasses()
            .should()
            .dependOnClassesThat()
            .resideOutsideOfPackages(
                    "org.chancery.processes..",
                    "org.chancery.engine",
                    "org.chancery.rules",
                    "com.fasterxml.jackson..",
                    "java..");

    @ArchTest
    static final ArchRule clocksAreInjected = noClasses()
            .should()
            .callMethod(java.time.LocalDate.class, "now")
            .orShould()
            .callMethod(java.time.Instant.class, "now")
            .orShould()
            .callMethod(java.time.ZonedDateTime.class, "now");
}
