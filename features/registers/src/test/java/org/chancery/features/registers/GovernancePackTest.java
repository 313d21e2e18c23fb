package org.chancery.features.registers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.chancery.engine.PermitFixture;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.OrganisationService;
import org.chancery.engine.api.account.OrganisationService.SubstitutionTerms;
import org.chancery.engine.api.admin.ProcessAdminService;
import org.chancery.engine.api.admin.ProcessAdminService.Modification;
import org.chancery.engine.api.admin.ProcessAdminService.Reason;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.engine.fixtures.TestActors;
import org.chancery.engine.fixtures.TestEngines;
import org.chancery.engine.shard.ShardCoordinator;
import org.chancery.engine.spi.scenario.ScenarioActors;
import org.chancery.features.registers.engine.RegisterSentences;
import org.chancery.processes.ShippedPacks;
import org.chancery.rules.LegalClock;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests what the scenarios of {@code chain-governance} cannot: an empty register, the demo's roster and a real node. */
class GovernancePackTest {

    private static final Clock CLOCK = Clock.fixed(Instant.parse("2026-03-02T01:00:00Z"), ZoneOffset.UTC);
    private static final Actor SECRETARY = ScenarioActors.named("consortium");
    private static final Actor OPERATIONS = ScenarioActors.named("consortium-ops");
    private static final Actor FIRST = ScenarioActors.named("council+council-office");
    private static final Actor SECOND = ScenarioActors.named("council+council-tax");
    private static final Map<String, Object> VOTE = Map.of("choice", "for");

    private final ServiceBundle pack = ShippedPacks.bundle(ShippedPacks.files("chain-governance"), LegalClock.china());
    private final Actor proposer = PermitFixture.newStaffApplicant();

    @AutoClose
    private final Engine engine = TestEngines.start(
            new EngineConfig("engine-1", new EngineConfig.Database.Memory(), CLOCK, List.of(pack), Map.of(), false));

    @Test
    void motionNeedsARosterOneVoteEachAndARealChange() {
        assertThat(task(SECRETARY, propose("court")).element()).isEqualTo("explain");

        loadDemoRoster();
        String number = propose("land");
        String nextVote = task(SECOND, number).id();
        assertThat(engine.tasks().inbox(ScenarioActors.named("council+council-land"), number))
                .isEmpty();
        assertThatThrownBy(() -> engine.tasks().complete(FIRST, nextVote, VOTE)).isInstanceOf(EngineException.class);
        complete(FIRST, number, VOTE);
        assertThat(engine.tasks().inbox(FIRST, number)).isEmpty();
        assertThat(engine.tasks().inbox(ScenarioActors.named("council+council-office#2"), number))
                .isEmpty();
        assertThat(engine.tasks().open(SECOND, nextVote).values().get("choice"))
                .as("preselected vote")
                .isNull();
        Actor withTwoSeats =
                new Actor(FIRST.personId(), "council", FIRST.roles(), Set.of("council-office", "council-tax"));
        assertRefused("task.four-eyes", () -> engine.tasks().complete(withTwoSeats, nextVote, VOTE));
        assertRefused("case.withdrawal-has-effect", () -> engine.cases().withdraw(proposer, number));
        complete(SECOND, number, VOTE);

        complete(OPERATIONS, number, Map.of());
        assertThat(task(OPERATIONS, number).element()).isEqualTo("connect");

        assertOnlyAnUntouchedVoteChangesTheRule();
    }

    private void assertOnlyAnUntouchedVoteChangesTheRule() {
        ShardCoordinator shards = engine.service(ShardCoordinator.class);
        String start =
                carry(propose(Map.of("contactName", "马示例", "motion", "start-governance", "justification", "章程")));
        assertThat(engine.tasks().inbox(OPERATIONS, start)).isEmpty();
        assertRefused("nodes.no-resolution", () -> shards.addShard(TestActors.ADMIN, "east", Set.of("31")));

        Map<String, Object> end = Map.of("contactName", "马示例", "motion", "end-governance", "justification", "解散");
        String edited = propose(end);
        ProcessAdminService admin = engine.service(ProcessAdminService.class);
        List<String> tokens = admin.executionState(TestActors.ADMIN, edited).tokens();
        admin.modify(
                TestActors.ADMIN, edited, new Modification(tokens, tokens, List.of("holdVote")), Reason.FAULT_MENDED);
        assertThat(task(SECRETARY, carry(edited)).element()).isEqualTo("explain");
        assertRefused("nodes.no-resolution", () -> shards.addShard(TestActors.ADMIN, "east", Set.of("31")));
    }

    private String carry(String number) {
        complete(FIRST, number, VOTE);
        complete(SECOND, number, VOTE);
        return number;
    }

    @Test
    void substituteVotesForTheAbsentDelegatesMember() {
        Actor substitute = ScenarioActors.named("council#2");
        OrganisationService organisation = engine.service(OrganisationService.class);
        organisation.enrol(List.of(SECOND, substitute));
        organisation.createSubstitution(
                SECOND,
                new SubstitutionTerms(
                        SECOND.personId(),
                        substitute.personId(),
                        CLOCK.instant(),
                        CLOCK.instant().plusSeconds(3600),
                        Set.of()));
        loadDemoRoster();
        String number = propose("land");
        complete(FIRST, number, VOTE);
        engine.tasks().claim(SECOND, task(SECOND, number).id());

        complete(substitute, number, VOTE);

        assertThat(engine.tasks().inbox(OPERATIONS, number))
                .as("the task after a carried motion")
                .hasSize(1);
    }

    private void loadDemoRoster() {
        String roster = ShippedPacks.withDemoData(pack).demoData().get("consortium.csv");
        String participants = roster.substring(roster.indexOf('['), roster.lastIndexOf(']') + 1)
                .replace("\"\"", "\"");
        RegisterSentences.load(engine, "consortium", Map.of("roster", "CURRENT", "participants", participants));
    }

    private static void assertRefused(String code, ThrowingCallable action) {
        assertThatThrownBy(action)
                .isInstanceOfSatisfying(
                        EngineException.NotPermitted.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(code));
    }

    static Map<String, Object> motion(String organisation) {
        return Map.of(
                "contactName", "马示例",
                "motion", "admit-member",
                "organisationCode", organisation,
                "organisationName", "示例单位",
                "nodeId", "voter-4",
                "fingerprint", "ab".repeat(32),
                "justification", "申请加入");
    }

    private String propose(String organisation) {
        return propose(motion(organisation));
    }

    private String propose(Map<String, Object> motion) {
        String number = engine.cases()
                .start(proposer, "chain-governance", motion, UUID.randomUUID().toString());
        complete(SECRETARY, number, Map.of("examination", "accept"));
        return number;
    }

    private UserTaskService.Task task(Actor clerk, String number) {
        return engine.tasks().inbox(clerk, number).getFirst();
    }

    private void complete(Actor clerk, String number, Map<String, Object> values) {
        engine.tasks().complete(clerk, task(clerk, number).id(), values);
    }
}
