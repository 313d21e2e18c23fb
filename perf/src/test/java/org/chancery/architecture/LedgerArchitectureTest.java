package org.chancery.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.lang.ArchRule;

/** Package dependency rules for the ledger module. */
class LedgerArchitectureTest extends ArchitectureRules {

    LedgerArchitectureTest() {
        super("org.chancery.ledger..", "org.chancery.audit..");
    }

    static final ArchRule ratisStaysInRaft = noClasses()
            .that()
            .resideOutsideOfPackage("org.chancery.ledger.raft..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.apache..", "io.grpc..", "io.netty..");

    static final ArchRule verifierDependsOnlyOnJdk = classes()
            .that()
            .resideInAPackage("org.chancery.ledger.verify..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "java..",
                    "org.jspecify..",
                    "javax.crypto..",
                    "org.chancery.ledger.verify..",
                    "org.chancery.ledger");

    static final ArchRule standaloneVerifierDependsOnlyOnJdk = classes()
            .that()
            .resideInAPackage("org.chancery.audit..")
            .and()
            .resideOutsideOfPackage("org.chancery.audit.witness..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "java..",
                    "org.jspecify..",
                    "javax.xml.stream..",
                    "org.chancery.audit",
                    "org.chancery.audit.attestation..",
                    "org.chancery.audit.conformance..",
                    "org.chancery.ledger.verify..",
                    "org.chancery.ledger");

    static final ArchRule ledgerDoesNotInterpretCases = noClasses()
            .that()
            .resideInAPackage("org.chancery.ledger..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.chancery.audit..");

    static final ArchRule ledgerDeclaresNoProcessTypes = noClasses()
            .that()
            .resideInAPackage("org.chancery.ledger..")
            .should()
            .haveNameMatching(".*(Bpm|Case|Certification|Conformance|Finding|Model).*");

    static final ArchRule logDependsOnlyOnJdkAndCrypto = classes()
            .that()
            .resideInAPackage("org.chancery.ledger.log..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "java..",
                    "org.jspecify..",
                    "javax.crypto..",
                    "javax.security..",
                    "org.bouncycastle..",
                    "org.chancery.ledger.log..",
                    "org.chancery.ledger.verify..",
                    "org.chancery.ledger");

    static final ArchRule apiDependsOnNoFramework = classes()
            .that()
            .resideInAPackage("org.chancery.ledger")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage("java..", "org.jspecify..", "javax.crypto..", "org.slf4j..", "org.chancery.ledger..");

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
}
