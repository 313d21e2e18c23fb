package org.chancery.ledger;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** Package dependency rules for the ledger module. */
@AnalyzeClasses(
        packages = {"org.chancery.ledger", "org.chancery.audit"},
        importOptions = ImportOption.DoNotIncludeTests.class)
class LedgerArchitectureTest {

    @ArchTest
    static final ArchRule ratisStaysInRaft = noClasses()
            .that()
            .resideOutsideOfPackage("org.chancery.ledger.raft..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.apache..", "io.grpc..", "io.netty..");

    @ArchTest
    static final ArchRule verifierDependsOnlyOnJdk = classes()
            .that()
            .resideInAPackage("org.chancery.ledger.verify..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage("java..", "javax.crypto..", "org.chancery.ledger.verify..", "org.chancery.ledger");

    @ArchTest
    static final ArchRule standaloneVerifierDependsOnlyOnJdk = classes()
            .that()
            .resideInAPackage("org.chancery.audit..")
            .and()
            .resideOutsideOfPackage("org.chancery.audit.witness..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "java..",
                    "javax.xml.stream..",
                    "org.chancery.audit",
                    "org.chancery.audit.attestation..",
                    "org.chancery.audit.conformance..",
                    "org.chancery.ledger.verify..",
                    "org.chancery.ledger");

    @ArchTest
    static final ArchRule ledgerDoesNotInterpretCases = noClasses()
            .that()
            .resideInAPackage("org.chancery.ledger..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.chancery.audit..");

    @ArchTest
    static final ArchRule ledgerDeclaresNoProcessTypes = noClasses()
            .that()
            .resideInAPackage("org.chancery.ledger..")
            .should()
            .haveNameMatching(".*(Bpm|Case|Certification|Conformance|Finding|Model).*");

    @ArchTest
    static final ArchRule logDependsOnlyOnJdkAndCrypto = classes()
            .that()
            .resideInAPackage("org.chancery.ledger.log..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "java..",
                    "javax.crypto..",
                    "javax.security..",
                    "org.bouncycastle..",
                    "org.chancery.ledger.log..",
                    "org.chancery.ledger.verify..",
                    "org.chancery.ledger");

    @ArchTest
    static final ArchRule apiDependsOnNoFramework = classes()
            .that()
            .resideInAPackage("org.chancery.ledger")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage("java..", "javax.crypto..", "org.slf4j..", "org.chancery.ledger..");

    @ArchTest
    static final ArchRule ledgerDependsOnNoOtherModule = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "org.chancery.engine..",
                    "org.chancery.rules..",
                    "org.chancery.trust..",
                    "org.chancery.processes..",
                    "org.chancery.features..",
                    "org.chancery.console..");

    /** Every package is its own slice, including the root package and nested packages. */
    @ArchTest
    static final ArchRule noPackageCycles =
            slices().matching("org.chancery.(**)").should().beFreeOfCycles();
}
