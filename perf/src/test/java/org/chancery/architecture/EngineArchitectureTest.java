package org.chancery.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.lang.ArchRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.model.graph.SchemaLocationGuard;
import org.chancery.ledger.verify.AnchorVerifier;
import org.junit.jupiter.api.Test;

/** The engine's rules that the borders between its Maven modules do not enforce. */
class EngineArchitectureTest extends ArchitectureRules {

    EngineArchitectureTest() {
        super("org.chancery.engine..");
    }

    static final ArchRule onlyLedgerApiIsUsed = noClasses()
            .should()
            .dependOnClassesThat(
                    resideInAnyPackage("org.chancery.ledger.*..", "..audit.attestation..", "..audit.witness..")
                            .and(resideOutsideOfPackage("org.chancery.ledger.proof"))
                            .and(not(type(AnchorVerifier.class))));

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

    static final ArchRule gateKnowsOnlyRows = noClasses()
            .that()
            .resideInAnyPackage("org.chancery.engine.gate..", "org.chancery.engine.projection..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.operaton..", "org.chancery.engine.model..", "org.chancery.engine.spi.form..");

    static final ArchRule scalaFeelIsNotUsed =
            noClasses().should().dependOnClassesThat().resideInAPackage("org.camunda.feel..");

    /** The conformance checker must not share bugs with the engine that it checks. */
    static final ArchRule conformanceSharesOnlyTheModelApiAndFeel = classes()
            .that()
            .resideInAPackage("org.chancery.engine.conformance..")
            .should()
            .onlyDependOnClassesThat(resideInAnyPackage(
                            "java..",
                            "org.jspecify..",
                            "org.chancery.engine.conformance..",
                            "org.chancery.audit",
                            "org.chancery.engine.api.value",
                            "org.chancery.engine.spi.conformance",
                            "org.chancery.engine.spi.expression",
                            "org.chancery.audit.conformance",
                            "org.chancery.ledger",
                            "org.operaton.bpm.model..",
                            "org.chancery.engine.expression",
                            "javax.xml..",
                            "com.cronutils..",
                            "tools.jackson..")
                    .or(type(EngineException.class))
                    .or(type(SchemaLocationGuard.class))
                    .or(type(AnchorVerifier.class)));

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

    static final ArchRule noGenericClassSuffixes =
            noClasses().should().haveNameMatching(".*(Util|Utils|Helper|Manager|Impl|Common)(\\$.*)?");

    /** Reads the sources, because ArchUnit does not see SQL. Covers the other modules too. */
    @Test
    void onlyTheHistoryServicesReadOperatonHistory() throws IOException {
        // A table name on its own is allowed: it selects row images from the ledger, not rows from the database.
        Pattern access = Pattern.compile("getHistoryService|ACT_HI_\\w++(?!\")|(?<!\")ACT_HI_");
        List<Path> roots = RepositoryClasses.MODULES.stream()
                .map(module -> module.resolve("src/main/java"))
                .filter(sources -> Files.isDirectory(sources) && !sources.endsWith("testkit/src/main/java"))
                .toList();
        List<String> readers = new ArrayList<>();
        for (Path root : roots) {
            try (Stream<Path> sources = Files.walk(root)) {
                for (Path source : sources.filter(Files::isRegularFile).toList()) {
                    if (access.matcher(Files.readString(source)).find()) {
                        readers.add(source.getFileName().toString());
                    }
                }
            }
        }
        assertThat(readers).containsExactlyInAnyOrder("CaseHistoryService.java", "HistoryQueryExecutor.java");
    }
}
