package org.chancery.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.lang.ArchRule;
import java.time.Instant;

/** Dependency rules for the twin and its simulated town. */
class TwinArchitectureTest extends ArchitectureRules {

    TwinArchitectureTest() {
        super("org.chancery.features.city.twin..", "org.chancery.demo.town");
    }

    static final ArchRule USES_ONLY_PUBLIC_APIS_AND_NO_FRAMEWORK = noClasses()
            .that()
            .doNotHaveSimpleName("DemoTownConfiguration")
            .should()
            .dependOnClassesThat(resideInAnyPackage(
                            "org.chancery.startup",
                            "org.chancery.console..",
                            "org.chancery.engine..",
                            "org.chancery.ledger.*..",
                            "..audit.attestation..",
                            "..audit.witness..",
                            "org.chancery.processes..",
                            "..city",
                            "..city.console..",
                            "..city.engine..",
                            "org.operaton..",
                            "org.springframework..",
                            "com.vaadin..")
                    .and(resideOutsideOfPackage("org.chancery.ledger.proof"))
                    .and(resideOutsideOfPackage("org.chancery.engine.api..")));

    static final ArchRule JENA_ONLY_IN_RDF = onlyIn("org.apache.jena..", "..twin.rdf");

    static final ArchRule SQL_ONLY_IN_HISTORY = onlyIn("java.sql..", "..twin.history");

    static final ArchRule MQTT_ONLY_IN_INGEST_AND_NGSI = onlyIn("com.hivemq..", "..twin.ingest..", "..twin.ngsi..");

    static final ArchRule NETTY_ONLY_IN_INGEST = onlyIn("io.netty..", "..twin.ingest");

    static final ArchRule CLOCKS_ARE_INJECTED = noClasses()
            .should()
            .callMethod(Instant.class, "now")
            .orShould()
            .callMethod(System.class, "currentTimeMillis");

    private static ArchRule onlyIn(String library, String... packages) {
        return noClasses()
                .that()
                .resideOutsideOfPackages(packages)
                .should()
                .dependOnClassesThat()
                .resideInAPackage(library);
    }
}
