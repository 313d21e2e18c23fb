package org.chancery.engine;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZonedDateTime;
import java.util.Date;
import org.chancery.ledger.verify.AnchorVerifier;

/** Package dependency rules for the engine module. */
@AnalyzeClasses(packages = "org.chancery.engine", importOptions = ImportOption.DoNotIncludeTests.class)
class EngineArchitectureTest {

    @ArchTest
    static final ArchRule apiDoesNotDependOnInternals = noClasses()
            .that(resideInAPackage("org.chancery.engine"))
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.operaton..", "jakarta..", "com.zaxxer..", "org.chancery.engine.*..");

    @ArchTest
    static final ArchRule onlyLedgerApiIsUsed = noClasses()
            .should()
            .dependOnClassesThat(resideInAnyPackage("org.chancery.ledger.*..")
                    .and(resideOutsideOfPackage("org.chancery.ledger.proof"))
                    .and(not(type(AnchorVerifier.class))));

    @ArchTest
    static final ArchRule otherModulesAreNotImported = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "org.chancery.rules..",
                    "org.chancery.processes..",
                    "org.chancery.trust..",
                    "org.chancery.twin..",
                    "org.chancery.console..",
                    "org.springframework..",
                    "com.vaadin..");

    @ArchTest
    static final ArchRule httpStaysInRestPackage = classes()
            .that()
            .resideInAPackage("org.chancery.engine..")
            .and(DescribedPredicate.not(simpleName("EngineRestEndpoint")))
            .and()
            .resideOutsideOfPackage("org.chancery.engine.rest..")
            .should()
            .onlyDependOnClassesThat()
            .resideOutsideOfPackages(
                    "jakarta.servlet..", "jakarta.ws.rs..", "org.glassfish..", "org.operaton.bpm.engine.rest..");

    @ArchTest
    static final ArchRule gateDoesNotDependOnHigherLayers = noClasses()
            .that()
            .resideInAnyPackage(
                    "org.chancery.engine.gate..", "org.chancery.engine.rowimage..", "org.chancery.engine.recovery..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "org.chancery.engine.cases..",
                    "org.chancery.engine.task..",
                    "org.chancery.engine.model..",
                    "org.chancery.engine.form..",
                    "org.chancery.engine.rest..");

    @ArchTest
    static final ArchRule formsDependOnlyOnApi = noClasses()
            .that()
            .resideInAPackage("org.chancery.engine.form..")
            .should()
            .dependOnClassesThat(resideInAPackage("org.chancery.engine.*..")
                    .and(DescribedPredicate.not(resideInAPackage("org.chancery.engine.form.."))))
            .orShould()
            .dependOnClassesThat()
            .resideInAPackage("org.operaton..");

    /** The conformance checker must not share bugs with the engine that it checks. */
    @ArchTest
    static final ArchRule conformanceSharesOnlyTheModelApiAndFeel = classes()
            .that()
            .resideInAPackage("org.chancery.engine.conformance..")
            .should()
            .onlyDependOnClassesThat(resideInAnyPackage(
                            "java..",
                            "org.chancery.engine.conformance..",
                            "org.chancery.audit",
                            "org.chancery.ledger",
                            "org.operaton.bpm.model..",
                            "org.camunda.feel..",
                            "camundajar.impl.scala..",
                            "com.fasterxml.jackson..")
                    .or(type(AnchorVerifier.class)));

    @ArchTest
    static final ArchRule packagesHaveNoCycles =
            slices().matching("org.chancery.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule clocksAreInjected = noClasses()
            .should()
            .callMethod(Instant.class, "now")
            .orShould()
            .callMethod(LocalDate.class, "now")
            .orShould()
            .callMethod(LocalDateTime.class, "now")
            .orShould()
            .callMethod(ZonedDateTime.class, "now")
            .orShould()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .callConstructor(Date.class);

    @ArchTest
    static final ArchRule noGenericClassSuffixes =
            noClasses().should().haveNameMatching(".*(Util|Utils|Helper|Manager|Impl|Common)(\\$.*)?");
}
