package org.chancery.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.chancery.engine.Actor;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.Cases;
import org.chancery.engine.Checks;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.EngineNode;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.ServiceBundle;
import org.chancery.engine.trial.Insistence;
import org.chancery.engine.trial.TrialDatabase;
import org.chancery.ledger.Judge;
import org.chancery.ledger.Quorum;
import org.chancery.ledger.QuorumConfig;
import org.chancery.processes.est.EstChecks;
import org.chancery.processes.est.EstService;
import org.chancery.processes.evl.EvlService;
import org.chancery.rules.LegalClock;
import org.chancery.rules.TestCalendar;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a service built only from templates is complete. */
@Tag(Suite.CLUSTER)
class StarterIT {

    private static final Actor ANALYST = new Actor("p-analyst", "it", Set.of(Role.ANALYST), Set.of());
    private static final Actor TRADER = new Actor("p-trader", "public", Set.of(Role.APPLICANT), Set.of());
    private static final Actor CLERK = new Actor("p-li", "amr", Set.of(Role.CLERK), Set.of("amr"));
    private static final Insistence PATIENT = new Insistence(Duration.ofSeconds(60));
    private static final Checks.Verdict CLEAN = new Checks.Verdict(List.of(), List.of());

    @Test
    void itPassesTheChecksAsTheShippedOnesDoAndRunsLawfully(@TempDir Path data) {
        Clock monday =
                Clock.offset(Clock.systemUTC(), Duration.between(Instant.now(), Instant.parse("2026-11-23T01:00:00Z")));
        LegalClock legal = TestCalendar.legalClock();
        List<ServiceBundle> shipped = List.of(EstService.bundle(legal), EvlService.bundle(legal));
        EngineConfig config = new EngineConfig(
                "node", TrialDatabase.in(data.resolve("node")), monday, shipped, EstChecks.all(monday, legal), false);
        ModelFiles stall = Starter.files("stall", "Stalls & \"kiosks\" <摊位> \\u", "amr");
        try (Quorum quorum = Quorum.start(QuorumConfig.singleMachine("starter.example/main", data));
                Engine engine = EngineNode.start(config, quorum.ledger(), quorum.personKeys())) {
            Checks checks = engine.workbench().checks();
            assertThat(checks.of(ANALYST, stall)).isEqualTo(CLEAN);
            assertThat(engine.workbench().scenarios().run(ANALYST, stall).results())
                    .singleElement()
                    .satisfies(result -> assertThat(result.failure()).isEmpty());
            for (ServiceBundle service : shipped) {
                Checks.Verdict verdict = checks.of(ANALYST, ModelFiles.read(service.resources()));
                assertThat(verdict.errors()).isEmpty();
                assertThat(verdict.warnings())
                        .noneMatch(found -> found.resource().endsWith(".bpmn"));
            }
            ModelFiles untimed = stall.with(
                    Map.of("stall.bpmn", stall.texts().get("stall.bpmn").replace("${startLegalClock}", "${estCheck}")));
            assertThat(checks.of(ANALYST, untimed).errors())
                    .extracting(finding -> finding.code())
                    .containsExactly("service.no-clock");

            PATIENT.act(() -> engine.models().deploy(ANALYST, "stall", stall.resources()));
            assertThat(engine.models().services().getLast().titles())
                    .containsEntry("en", "Stalls & \"kiosks\" <摊位> \\u");
            Cases.View first = decided(engine, "a", Map.of("decision", "grant"));
            Cases.View refused = decided(engine, "b", Map.of("decision", "refuse", "ground", "No room"));
            Cases.View second = decided(engine, "c", Map.of("decision", "grant"));

            assertThat(first.summary().status()).isEqualTo(Cases.Status.GRANTED);
            assertThat(first.summary().ended()).isPresent();
            assertThat(first.summary().promised())
                    .contains(legal.workingDays(monday.instant(), 5).at());
            assertThat(first.summary().statutory())
                    .contains(legal.workingDays(monday.instant(), 20).at());
            assertThat(number(first)).contains("STALL-000001");
            assertThat(number(second)).contains("STALL-000002");
            assertThat(refused.summary().status()).isEqualTo(Cases.Status.REFUSED);
            Judge judge = engine.judge();
            assertThat(LongStream.range(0, engine.ledger().head().size())
                            .mapToObj(leaf ->
                                    judge.judge(leaf, engine.ledger().leaf(leaf).publicPart()))
                            .flatMap(List::stream))
                    .isEmpty();
        }
    }

    /** Returns the permit number as the applicant sees it. */
    private static Optional<String> number(Cases.View view) {
        return view.fields().stream()
                .filter(field -> field.name().equals("permitNumber"))
                .findFirst()
                .flatMap(Cases.Field::value);
    }

    private static Cases.View decided(Engine engine, String key, Map<String, Object> decision) {
        String number = PATIENT.on(() ->
                engine.cases().start(TRADER, "stall", Map.of("applicantName", "Ma Lan", "request", "Melons"), key));
        String task = engine.tasks().inbox(CLERK, number).getFirst().id();
        PATIENT.act(() -> engine.tasks().claim(CLERK, task));
        PATIENT.complete(engine.tasks(), CLERK, task, decision);
        return engine.cases().view(TRADER, number);
    }
}
