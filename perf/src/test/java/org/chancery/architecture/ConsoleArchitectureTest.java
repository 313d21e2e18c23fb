package org.chancery.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.lang.ArchRule;

/** Dependency rules within the console that its module borders do not enforce. */
class ConsoleArchitectureTest extends ArchitectureRules {

    ConsoleArchitectureTest() {
        super(
                "org.chancery",
                "org.chancery.audit..",
                "org.chancery.camunda7..",
                "org.chancery.cli..",
                "org.chancery.console..",
                "org.chancery.engine..",
                "org.chancery.http..",
                "org.chancery.ledger..",
                "org.chancery.processes..",
                "org.chancery.rules..",
                "org.chancery.startup..",
                "org.chancery.terminal..");
    }

    static final ArchRule VAADIN_ONLY_IN_THE_CONSOLE = noClasses()
            .that()
            .resideOutsideOfPackages("org.chancery.console..", "org.chancery")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("com.vaadin..");

    static final ArchRule VIEWS_USE_ONLY_PUBLIC_APIS = noClasses()
            .that()
            .resideInAPackage("org.chancery.console..")
            .should()
            .dependOnClassesThat(resideInAnyPackage(
                            "org.chancery.engine..",
                            "org.chancery.ledger.*..",
                            "..audit.attestation..",
                            "..audit.witness..",
                            "org.chancery.processes..")
                    .and(resideOutsideOfPackage("org.chancery.ledger.proof"))
                    .and(resideOutsideOfPackage("org.chancery.engine.api..")));

    static final ArchRule VIEWS_DO_NOT_USE_OPERATON_RATIS_OR_JDBC = noClasses()
            .that()
            .resideInAPackage("org.chancery.console..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.operaton..", "org.apache.ratis..", "java.sql..");

    static final ArchRule VIEWS_DO_NOT_DEPEND_ON_STARTUP_CODE = noClasses()
            .that()
            .resideInAPackage("org.chancery.console..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.chancery", "org.chancery.startup");

    static final ArchRule NOTHING_DEPENDS_ON_THE_CLI = noClasses()
            .that()
            .resideOutsideOfPackage("org.chancery.cli")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.chancery.cli");
}
