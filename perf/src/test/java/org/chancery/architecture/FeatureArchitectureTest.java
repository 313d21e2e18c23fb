package org.chancery.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.lang.ArchRule;
import java.time.Instant;

/** Applies the layering of the console and the engine to features that have such packages. */
class FeatureArchitectureTest extends ArchitectureRules {

    FeatureArchitectureTest() {
        super("org.chancery.features..");
    }

    static final ArchRule ENGINE_IS_USED_THROUGH_API_AND_SPI = noClasses()
            .should()
            .dependOnClassesThat(resideInAnyPackage("org.chancery.engine..", "org.operaton..")
                    .and(resideOutsideOfPackage("org.chancery.engine.api.."))
                    .and(resideOutsideOfPackage("org.chancery.engine.spi..")));

    static final ArchRule VIEWS_AND_APIS_USE_NO_INTERNALS = noClasses()
            .that()
            .resideInAnyPackage("..console..", "..eventlog..", "..api..")
            .should()
            .dependOnClassesThat(resideInAnyPackage(
                            "org.chancery.startup",
                            "org.chancery.engine..",
                            "org.chancery.ledger.*..",
                            "org.chancery.processes..",
                            "org.chancery.features.*.engine..",
                            "org.chancery.features.*.twin.*..",
                            "org.operaton..",
                            "org.apache.ratis..",
                            "java.sql..")
                    .and(resideOutsideOfPackage("org.chancery.ledger.proof"))
                    .and(resideOutsideOfPackage("org.chancery.engine.api..")))
            .allowEmptyShould(true);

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
