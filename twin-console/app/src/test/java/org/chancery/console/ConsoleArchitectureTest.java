package org.chancery.console;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** Dependency rules within the console that its module borders do not enforce. */
@AnalyzeClasses(
        packages = "org.chancery",
        importOptions = {ImportOption.DoNotIncludeTests.class, ConsoleArchitectureTest.WithoutTestJars.class})
class ConsoleArchitectureTest {

    @ArchTest
    static final ArchRule VAADIN_ONLY_IN_THE_CONSOLE = noClasses()
            .that()
            .resideOutsideOfPackages("org.chancery.console..", "org.chancery.demo.office", "org.chancery")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("com.vaadin..");

    @ArchTest
    static final ArchRule VIEWS_USE_ONLY_PUBLIC_APIS = noClasses()
            .that()
            .resideInAPackage("org.chancery.console..")
            .should()
            .dependOnClassesThat(resideInAnyPackage(
                            "org.chancery.engine.*..",
                            "org.chancery.ledger.*..",
                            "..audit.attestation..",
                            "..audit.witness..",
                            "org.chancery.processes..")
                    .and(resideOutsideOfPackage("org.chancery.ledger.proof")));

    @ArchTest
    static final ArchRule VIEWS_DO_NOT_USE_OPERATON_RATIS_OR_JDBC = noClasses()
            .that()
            .resideInAPackage("org.chancery.console..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.operaton..", "org.apache.ratis..", "java.sql..");

    @ArchTest
    static final ArchRule VIEWS_DO_NOT_DEPEND_ON_STARTUP_CODE = noClasses()
            .that()
            .resideInAPackage("org.chancery.console..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.chancery", "org.chancery.startup");

    @ArchTest
    static final ArchRule NOTHING_DEPENDS_ON_THE_CLI = noClasses()
            .that()
            .resideOutsideOfPackage("org.chancery.cli")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.chancery.cli");

    /** Covers every package of this module and of those below it, including root packages. */
    @ArchTest
    static final ArchRule PACKAGES_HAVE_NO_CYCLES =
            slices().matching("org.(**)").should().beFreeOfCycles();

    static final class WithoutTestJars implements ImportOption {

        @Override
        public boolean includes(Location location) {
            return !location.contains("-tests.jar");
        }
    }
}
