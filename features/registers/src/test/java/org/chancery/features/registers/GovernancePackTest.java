package org.chancery.features.registers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.chancery.engine.Actor;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.EngineException;
import org.chancery.engine.PermitFixture;
import org.chancery.engine.ServiceBundle;
import org.chancery.engine.UserTaskService;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.fixtures.InMemorySubjectKeyStore;
import org.chancery.engine.node.EngineNode;
import org.chancery.engine.scenario.ScenarioActors;
import org.chancery.features.registers.engine.RegisterSentences;
import org.chancery.processes.ShippedPacks;
import org.chancery.rules.LegalClock;
import org.junit.jupiter.api.Test;

/** Tests what the scenarios of {@code chain-governance} cannot: an empty register, the demo's roster and a real node. */
class GovernancePackTest {

    private static final Clock CLOCK = Clock.fixed(Instant.parse("2026-03-02T01:00:00Z"), ZoneOffset.UTC);
    private static final Actor SECRETARY = ScenarioActors.named("consortium");
    private static final Actor OPERATIONS = ScenarioActors.named("consortium-ops");
    private static final Actor FIRST = ScenarioActors.named("council+council-office");
    private static final Actor SECOND = ScenarioActors.named("council+council-tax");
    private static final Map<String, Object> VOTE = Map.of("choice", "for");

    @Test
    void motionNeedsARosterOneVoteEachAndARealChange() {
        ServiceBundle pack = ShippedPacks.bundle(ShippedPacks.files("chain-governance"), LegalClock.china());
        EngineConfig config =
                new EngineConfig("engine-1", new EngineConfig.Database.Memory(), CLOCK, List.of(pack), Map.of(), false);
        try (Engine engine = EngineNode.start(config, new InMemoryLedger(), new InMemorySubjectKeyStore())) {
            assertThat(task(engine, SECRETARY, propose(engine, "court")).element())
                    .isEqualTo("explain");

            String demoRoster = ShippedPacks.withDemoData(pack).demoData().get("consortium.csv");
            String participants = demoRoster
                    .substring(demoRoster.indexOf('['), demoRoster.lastIndexOf(']') + 1)
                    .replace("\"\"", "\"");
            RegisterSentences.load(engine, "consortium", Map.of("roster", "CURRENT", "participants", participants));
            String number = propose(engine, "land");
            complete(engine, FIRST, number, VOTE);
            String nextVote = task(engine, SECOND, number).id();
            assertThatThrownBy(() -> engine.tasks().complete(FIRST, nextVote, VOTE))
                    .isInstanceOfSatisfying(
                            EngineException.NotPermitted.class,
                            refusal -> assertThat(refusal.code()).isEqualTo("task.four-eyes"));
            complete(engine, SECOND, number, VOTE);

            complete(engine, OPERATIONS, number, Map.of());
            assertThat(task(engine, OPERATIONS, number).element()).isEqualTo("connect");
        }
    }

    private static String propose(Engine engine, String organisation) {
        Map<String, Object> motion = Map.of(
                "contactName", "马示例",
                "motion", "admit-member",
                "organisationCode", organisation,
                "organisationName", "示例单位",
                "nodeId", "voter-4",
                "fingerprint", "ab".repeat(32),
                "justification", "申请加入");
        String number = engine.cases()
                .start(
                        PermitFixture.newApplicant(),
                        "chain-governance",
                        motion,
                        UUID.randomUUID().toString());
        complete(engine, SECRETARY, number, Map.of("examination", "accept"));
        return number;
    }

    private static UserTaskService.Task task(Engine engine, Actor clerk, String number) {
        return engine.tasks().inbox(clerk, number).getFirst();
    }

    private static void complete(Engine engine, Actor clerk, String number, Map<String, Object> values) {
        engine.tasks().complete(clerk, task(engine, clerk, number).id(), values);
    }
}
