package org.chancery.rules;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "org.chancery", importOptions = DoNotIncludeTests.class)
class RulesArchitectureTest {

    @ArchTest
    static final ArchRule rulesDependOnlyOnJdk = noClasses()
            .that()
            .resideInAPackage("org.chancery.rules..")
            .should()
            .dependOnClassesThat()
            .resideOutsideOfPackages("org.chancery.rules..", "java..");

    @ArchTest
    static final ArchRule clocksAreInjected = noClasses()
            .should()
            .callMethod(java.time.LocalDate.class, "now")
            .orShould()
            .callMethod(java.time.Instant.class, "now")
            .orShould()
            .callMethod(java.time.ZonedDateTime.class, "now");
}
