package org.chancery.twin;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.time.Instant;

/** Dependency rules for the twin. */
@AnalyzeClasses(packages = "org.chancery.twin", importOptions = ImportOption.DoNotIncludeTests.class)
class TwinArchitectureTest {

    @ArchTest
    static final ArchRule IT_KNOWS_FACES_AND_NO_FRAMEWORK = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "org.chancery",
                    "org.chancery.console..",
                    "org.chancery.engine.*..",
                    "org.chancery.ledger.*..",
                    "org.chancery.processes..",
                    "org.operaton..",
                    "org.springframework..",
                    "com.vaadin..");

    @ArchTest
    static final ArchRule JENA_HAS_ONE_HOME = onlyIn("org.apache.jena..", "..twin.rdf");

    @ArchTest
    static final ArchRule SQL_HAS_ONE_HOME = onlyIn("java.sql..", "..twin.history");

    @ArchTest
    static final ArchRule MQTT_IS_SPOKEN_TO_DEVICES_AND_SUBSCRIBERS =
            onlyIn("com.hivemq..", "..twin.ingest..", "..twin.ngsi..");

    @ArchTest
    static final ArchRule NETTY_HAS_ONE_HOME = onlyIn("io.netty..", "..twin.ingest");

    @ArchTest
    static final ArchRule PACKAGES_HAVE_NO_CYCLES =
            slices().matching("org.chancery.twin.(*)..").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule CLOCKS_ARE_INJECTED = noClasses()
            .should()
            .callMethod(Instant.class, "now")
            .orShould()
            .callMethod(System.class, "currentTimeMillis");

    private static ArchRule onlyIn(String library, String... homes) {
        return noClasses()
                .that()
                .resideOutsideOfPackages(homes)
                .should()
                .dependOnClassesThat()
                .resideInAPackage(library);
    }
}
