package org.chancery.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.lang.ArchRule;

class ProcessesArchitectureTest extends ArchitectureRules {

    ProcessesArchitectureTest() {
        super("org.chancery.processes..");
    }

    /** Allows only the engine's API and the rules, and no framework except the JSON parser. */
    static final ArchRule servicesUseOnlyPublicApis = noClasses()
            .should()
            .dependOnClassesThat()
            .resideOutsideOfPackages(
                    "org.chancery.processes..",
                    "org.chancery.engine.api..",
                    "org.chancery.rules",
                    "tools.jackson..",
                    "java..");

    static final ArchRule clocksAreInjected = noClasses()
            .should()
            .callMethod(java.time.LocalDate.class, "now")
            .orShould()
            .callMethod(java.time.Instant.class, "now")
            .orShould()
            .callMethod(java.time.ZonedDateTime.class, "now");
}
