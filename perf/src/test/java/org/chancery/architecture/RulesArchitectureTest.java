package org.chancery.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.lang.ArchRule;

class RulesArchitectureTest extends ArchitectureRules {

    RulesArchitectureTest() {
        super("org.chancery.rules..");
    }

    static final ArchRule rulesDependOnlyOnJdk = noClasses()
            .that()
            .resideInAPackage("org.chancery.rules..")
            .should()
            .dependOnClassesThat()
            .resideOutsideOfPackages("org.chancery.rules..", "java..");

    static final ArchRule clocksAreInjected = noClasses()
            .should()
            .callMethod(java.time.LocalDate.class, "now")
            .orShould()
            .callMethod(java.time.Instant.class, "now")
            .orShould()
            .callMethod(java.time.ZonedDateTime.class, "now");
}
