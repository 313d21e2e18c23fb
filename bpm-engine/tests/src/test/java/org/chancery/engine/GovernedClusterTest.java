package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.fixtures.TestActors.ADMIN;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;

import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.admin.ProcessAdminService;
import org.chancery.engine.api.admin.ProcessAdminService.Reason;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.fixtures.InMemorySideLedgers;
import org.chancery.engine.fixtures.InMemorySubjectKeyStore;
import org.chancery.engine.node.ShardedEngine;
import org.chancery.engine.spi.scenario.ScenarioActors;
import org.chancery.ledger.Sha256;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that administrators change a governed cluster only as a resolution says. */
@Tag(Suite.CLUSTER)
class GovernedClusterTest {

    private static final String PROCESS = """
            <process id="KEY" name="KEY" isExecutable="true">
              <startEvent id="KEY-start" camunda:formRef="apply" camunda:formRefBinding="deployment"/>
              <sequenceFlow id="KEY-1" sourceRef="KEY-start" targetRef="KEY-first"/>
              <userTask id="KEY-first" TASK/>
              <sequenceFlow id="KEY-2" sourceRef="KEY-first" targetRef="KEY-second"/>
              <userTask id="KEY-second" TASK/>
              <sequenceFlow id="KEY-3" sourceRef="KEY-second" targetRef="KEY-adopt"/>
              <serviceTask id="KEY-adopt" camunda:delegateExpression="${adoptResolution}"><extensionElements>
                <camunda:properties><camunda:property name="clusterChange" value="company"/></camunda:properties>
                </extensionElements></serviceTask>
              <sequenceFlow id="KEY-4" sourceRef="KEY-adopt" targetRef="KEY-close"/>
              <userTask id="KEY-close" TASK/>
              <sequenceFlow id="KEY-5" sourceRef="KEY-close" targetRef="KEY-end"/>
              <endEvent id="KEY-end"/>
            </process>""".replace(
            "TASK", "camunda:candidateGroups='amr' camunda:formRef='decide' camunda:formRefBinding='deployment'");
    private static final String BPMN =
            """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
              xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">%s%s</definitions>""".formatted(PROCESS.replace("KEY", "council"), PROCESS.replace("KEY", "rival"));

    private static final Actor OTHER_ADMIN = new Actor("p-admin-2", "it", Set.of(Actor.Role.ADMINISTRATOR), Set.of());
    private static final Actor FIRST = ScenarioActors.named("amr");
    private static final Actor SECOND = ScenarioActors.named("amr#2");
    private static final String REFUSED = "nodes.no-resolution";

    /** Its certificate is the bytes of "key". */
    private static final String ADD = "add voter-4 host:7004 a2V5";

    private final FakeClusterMembership membership = new FakeClusterMembership();
    private ShardedEngine engine;

    @BeforeEach
    void start(@TempDir Path directory) {
        InMemoryLedger ledger = new InMemoryLedger();
        ledger.members(membership);
        ledger.sides(new InMemorySideLedgers());
        ServiceBundle bundle = new ServiceBundle("council", RelocationServiceFixture.files(BPMN), Map.of());
        engine = ShardedEngine.start(
                new EngineConfig(
                        "engine-1", DatabaseFixture.in(directory), Clock.systemUTC(), List.of(bundle), Map.of(), false),
                ledger,
                new InMemorySubjectKeyStore());
    }

    @AfterEach
    void stop() {
        engine.close();
    }

    @Test
    void resolutionAllowsExactlyItsChangeOnce() {
        adopt("council", "start governance");
        assertRefused(REFUSED, () -> change("remove voter-2"));
        assertRefused(REFUSED, () -> change("renew voter-2 host:7002 a2V5"));

        adopt("council", "add voter-4 " + Sha256.hex("key") + ", remove voter-2");

        assertRefused(REFUSED, () -> change("remove voter-2"));
        assertRefused(REFUSED, () -> change(ADD, "remove voter-3"));
        assertRefused(REFUSED, () -> change("add voter-4 host:7004 b3RoZXI=", "remove voter-2"));
        change("remove voter-2", ADD);
        assertRefused(REFUSED, () -> change("remove voter-2", ADD));
        change("role voter-3 standby");
    }

    @Test
    void shardNeedsAResolutionForExactlyItsJurisdictions() {
        adopt("council", "start governance");
        adopt("council", "shard 6502 6501");

        assertRefused(REFUSED, () -> engine.shards().add(ADMIN, "west", Set.of("65")));
        assertRefused(REFUSED, () -> engine.shards().add(ADMIN, "west", Set.of("6501")));
        engine.shards().add(ADMIN, "west", Set.of("6501", "6502"));

        assertThat(engine.shards().all()).hasSize(2);
    }

    @Test
    void resolutionLapsesWithItsCaseEvenAfterTheProposal() {
        adopt("council", "start governance");
        String number = adopt("council", "remove voter-2");
        String proposal = engine.nodes().propose(ADMIN, List.of("remove voter-2"));

        complete(FIRST, number);

        membership.signedInAt = "voter-3";
        assertRefused(REFUSED, () -> engine.nodes().confirm(OTHER_ADMIN, proposal, List.of("remove voter-2")));
    }

    @Test
    void onlyTheGoverningProcessAllowsChangesOrEndsTheRule() {
        adopt("rival", "remove voter-2");
        adopt("council", "start governance");

        assertRefused(REFUSED, () -> change("remove voter-2"));
        for (String change : List.of("remove voter-2", "start governance", "end governance")) {
            assertRefused("nodes.resolution-void", () -> adopt("rival", change));
        }

        adopt("council", "end governance");
        change("remove voter-3");
    }

    @Test
    void caseThatOnePersonDecidedOrAnAdministratorChangedAdoptsNothing() {
        String alone = submit("council", "start governance");
        complete(FIRST, alone);
        assertRefused("nodes.resolution-void", () -> complete(FIRST, alone));

        String edited = submit("council", "start governance");
        complete(FIRST, edited);
        engine.service(ProcessAdminService.class).editVariable(ADMIN, edited, "arrival", "a", "b", Reason.FAULT_MENDED);
        assertRefused("nodes.resolution-void", () -> complete(SECOND, edited));

        change("remove voter-2");
    }

    private String submit(String process, String change) {
        return RelocationServiceFixture.submit(
                engine, FOUNDER, process, RelocationServiceFixture.form(change, "", "a"));
    }

    private String adopt(String process, String change) {
        String number = submit(process, change);
        complete(FIRST, number);
        complete(SECOND, number);
        return number;
    }

    private void complete(Actor clerk, String number) {
        engine.tasks()
                .complete(clerk, engine.tasks().inbox(clerk, number).getFirst().id(), Map.of("verdict", "yes"));
    }

    private void change(String... lines) {
        membership.signedInAt = "voter-1";
        String proposal = engine.nodes().propose(ADMIN, List.of(lines));
        membership.signedInAt = "voter-3";
        engine.nodes().confirm(OTHER_ADMIN, proposal, List.of(lines));
        membership.number++;
    }

    private static void assertRefused(String code, ThrowingCallable action) {
        assertThatThrownBy(action)
                .isInstanceOfSatisfying(
                        EngineException.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(code));
    }
}
