package org.chancery.distribution;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.time.Instant;

/** Applies the layering of the console and the engine to features that have such packages. */
@AnalyzeClasses(packages = "org.chancery.features", importOptions = ImportOption.DoNotIncludeTests.class)
class FeatureArchitectureTest {

    @ArchTest
    static final ArchRule VIEWS_AND_APIS_USE_NO_INTERNALS = noClasses()
            .that()
            .resideInAnyPackage("..console..", "..eventlog..", "..api..")
            .should()
            .dependOnClassesThat(resideInAnyPackage(
                            "org.chancery.startup",
                            "org.chancery.engine.*..",
                            "org.chancery.ledger.*..",
                            "org.chancery.processes..",
                            "org.chancery.features.*.engine..",
                            "org.chancery.features.*.twin.*..",
                            "org.operaton..",
                            "org.apache.ratis..",
                            "java.sql..")
                    .and(resideOutsideOfPackage("org.chancery.ledger.proof")))
            .allowEmptyShould(true);

    @ArchTest
    static final ArchRule SERVICES_USE_NO_HIGHER_LAYER_AND_NO_SYSTEM_CLOCK = noClasses()
            .that()
            .resideInAnyPackage("..engine..", "..api..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("..console..", "..twin..", "org.springframework..", "com.vaadin..")
            .orShould()
            .callMethod(Instant.class, "now")
            .orShould()
            .callMethod(System.class, "currentTimeMillis")
            .allowEmptyShould(true);
}
