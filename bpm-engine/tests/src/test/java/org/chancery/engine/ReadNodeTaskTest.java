package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.fixtures.TestActors.ADMIN;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.fixtures.InMemorySideLedgers;
import org.chancery.engine.fixtures.InMemorySubjectKeyStore;
import org.chancery.engine.fixtures.TestTimers;
import org.chancery.engine.node.EngineNode;
import org.chancery.engine.node.ShardedEngine;
import org.chancery.engine.operaton.IsolatedClock;
import org.chancery.ledger.Checkpoint;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.WitnessService;
import org.chancery.ledger.WitnessStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that {@code ${readNode}} reads a running node. Scenarios only simulate its facts. */
@EachDatabase
class ReadNodeTaskTest {

    private static final String PROCESS = """
            <process id="%1$s" name="%1$s" isExecutable="true">
              <extensionElements><camunda:properties><camunda:property name="jurisdiction" value="district"/>%2$s
                </camunda:properties></extensionElements>
              <startEvent id="%1$s-start" camunda:formRef="apply" camunda:formRefBinding="deployment"/>
              <sequenceFlow id="%1$s-1" sourceRef="%1$s-start" targetRef="%1$s-read"/>
              <serviceTask id="%1$s-read" camunda:delegateExpression="${readNode}"><extensionElements>
                <camunda:properties><camunda:property name="nodeFacts" value="nodes, votingNodes, witnesses,
                  cosigningWitnesses, failingWitnesses, splitViews, logKeySince, groupKeySince, openCases,
                  shardOpenCases, dueJobs, commits, rejectedCommits, latency=commitP99, busiestJurisdiction,
                  jurisdictionCases, shardedJurisdictions"/></camunda:properties></extensionElements></serviceTask>
              <sequenceFlow id="%1$s-2" sourceRef="%1$s-read" targetRef="%1$s-wait"/>
              <userTask id="%1$s-wait" camunda:candidateGroups="amr" camunda:formRef="decide"
                camunda:formRefBinding="deployment"/>
              <sequenceFlow id="%1$s-3" sourceRef="%1$s-wait" targetRef="%1$s-end"/>
              <endEvent id="%1$s-end"/>
            </process>""";
    private static final String BPMN = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
              xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">%s%s</definitions>""".formatted(
                    PROCESS.formatted("routed", ""),
                    PROCESS.formatted("pinned", "<camunda:property name='shard' value='main'/>"));

    @TempDir
    private Path directory;

    private final InMemoryLedger ledger = new InMemoryLedger();
    private final IsolatedClock clock = new IsolatedClock(Instant.parse("2026-03-02T04:00:00Z"));

    private record Witnesses(List<WitnessStatus> status) implements WitnessService {

        @Override
        public Optional<Checkpoint> awaitCosigned(long size, Duration timeout) {
            return Optional.empty();
        }
    }

    private EngineConfig config() {
        ServiceBundle bundle = new ServiceBundle("probe", RelocationServiceFixture.files(BPMN), Map.of());
        return new EngineConfig("engine-1", DatabaseFixture.in(directory), clock, List.of(bundle), Map.of(), false)
                .withTimers(TestTimers.FAST);
    }

    private static String submit(Engine engine, String service, String district) {
        return RelocationServiceFixture.submit(
                engine,
                FOUNDER,
                service,
                RelocationServiceFixture.form(UUID.randomUUID().toString(), district, ""));
    }

    private static Map<String, Object> read(EngineNode shard, String number) {
        var runtime = shard.processEngine().getRuntimeService();
        return runtime.getVariables(runtime.createProcessInstanceQuery()
                .processInstanceBusinessKey(number)
                .singleResult()
                .getId());
    }

    private static WitnessStatus witness(String name, String key, boolean cosigned, String failure, int splitViews) {
        return new WitnessStatus(
                name,
                key,
                TreeHead.EMPTY,
                Optional.of(Instant.EPOCH).filter(at -> cosigned),
                splitViews,
                Optional.of(failure).filter(text -> !text.isEmpty()),
                Optional.empty());
    }

    @Test
    void readsMembersWitnessesAndKeyAges() {
        ledger.members(new FakeClusterMembership() {
            @Override
            public List<Node> nodes() {
                return List.of(new Node("voter-1", "a:1", "ab", true), new Node("voter-4", "b:1", "cd", false));
            }
        });
        try (EngineNode engine = (EngineNode) EngineNode.start(config(), ledger, new InMemorySubjectKeyStore())) {
            clock.set(Instant.parse("2026-05-04T04:00:00Z"));
            ledger.generations("00000000000000a1", "00000000000000b2");
            engine.runBackgroundTasks();
            clock.set(Instant.parse("2026-07-06T04:00:00Z"));
            ledger.witnesses(new Witnesses(List.of(
                    witness("test/witness-1", "built-in+1", true, "", 2),
                    witness("test/witness-9", "disguised+1", false, "", 0),
                    witness("court", "court+1", true, "", 0),
                    witness("new", "new+1", false, "", 0),
                    witness("down", "down+1", true, "unreachable", 0),
                    witness("broken", "", false, "unreadable", 0))));

            Map<String, Object> facts = read(engine, submit(engine, "routed", "6501"));

            assertThat(facts)
                    .containsEntry("nodes", List.of("voter-1", "voter-4"))
                    .containsEntry("votingNodes", List.of("voter-1 ab"))
                    .containsEntry("witnesses", List.of("disguised+1", "court+1", "new+1", "down+1", "broken"))
                    .containsEntry("cosigningWitnesses", List.of("court+1"));
            assertThat(texts(facts, "failingWitnesses", "splitViews", "logKeySince", "groupKeySince"))
                    .containsExactly("2", "2", "2026-03-02", "2026-05-04");
        }
    }

    @Test
    void measuresLoadAndNamesTheJurisdictionThatAShardCouldTake() {
        ledger.sides(new InMemorySideLedgers());
        try (ShardedEngine engine = ShardedEngine.start(config(), ledger, new InMemorySubjectKeyStore())) {
            List.of("3101", "3101", "3101", "6501", "6501", "6502").forEach(code -> submit(engine, "routed", code));
            List.of("6502", "6502").forEach(code -> submit(engine, "pinned", code));
            engine.shards().add(ADMIN, "east", Set.of("31"));
            submit(engine, "routed", "3102");

            Map<String, Object> facts =
                    read((EngineNode) engine.shards().engine(ShardRegistry.MAIN), submit(engine, "pinned", "6502"));

            assertThat(texts(facts, "openCases", "shardOpenCases", "busiestJurisdiction", "jurisdictionCases"))
                    .containsExactly("8", "1", "6501", "2");
            assertThat(facts).containsEntry("shardedJurisdictions", List.of("31"));
            assertThat(((Number) facts.get("commits")).longValue()).isGreaterThanOrEqualTo(10);
            assertThat(((Number) facts.get("latency")).longValue()).isPositive();
        }
    }

    private static List<String> texts(Map<String, Object> facts, String... names) {
        return Stream.of(names).map(facts::get).map(CaseValues::toText).toList();
    }
}
