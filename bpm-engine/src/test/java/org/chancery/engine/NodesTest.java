package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.casework.BareEngine.ADMIN;
import static org.chancery.engine.casework.BareEngine.AUDITOR;
import static org.chancery.engine.casework.BareEngine.FOUNDER;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.chancery.engine.Nodes.Order;
import org.chancery.engine.Nodes.State;
import org.chancery.engine.conformance.Conformance;
import org.chancery.ledger.Roster.Objection;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a membership change needs two administrators, at every entry point. */
class NodesTest {

    private static final Actor OTHER = new Actor("p-admin-2", "it", Set.of(Actor.Role.ADMINISTRATOR), Set.of());
    private static final List<String> CHANGES = List.of("remove voter-2");

    @TempDir
    private Path folder;

    private final TrialRoster roster = new TrialRoster();
    private LicenceNode node;
    private Engine engine;

    @BeforeEach
    void start() {
        node = new LicenceNode(folder);
        node.ledger.members(roster);
        engine = node.start();
    }

    @AfterEach
    void stop() {
        engine.close();
    }

    private Order only() {
        List<Order> orders = engine.nodes().overview(AUDITOR).orders();
        assertThat(orders).hasSize(1);
        return orders.getFirst();
    }

    private static void assertRefused(String code, ThrowingCallable act) {
        assertThatThrownBy(act)
                .isInstanceOfSatisfying(
                        EngineException.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(code));
    }

    private List<String> told() {
        return node.ledger.leaves(0, node.ledger.head().size()).stream()
                .map(leaf -> new String(leaf.publicPart(), StandardCharsets.UTF_8))
                .filter(record -> record.contains("\"nodes-"))
                .toList();
    }

    @Test
    void oneProposesAnotherConfirmsAndTheLedgerTellsIt() {
        String number = engine.nodes().propose(ADMIN, CHANGES);
        assertThat(only().state()).isEqualTo(State.PROPOSED);
        assertRefused("nodes.same-member", () -> engine.nodes().confirm(OTHER, number, CHANGES));
        roster.signedInAt = "voter-3";
        assertRefused("nodes.same-person", () -> engine.nodes().confirm(ADMIN, number, CHANGES));
        assertRefused("nodes.other-changes", () -> engine.nodes().confirm(OTHER, number, List.of("remove voter-3")));
        assertThat(told()).hasSize(1);

        engine.nodes().confirm(OTHER, number, CHANGES);
        assertThat(only().state()).isEqualTo(State.ORDERED);
        assertThat(only().decided()).hasValueSatisfying(step -> {
            assertThat(step.by()).isEqualTo(OTHER.personId());
            assertThat(step.node()).isEqualTo("voter-3");
        });
        assertThat(told()).hasSize(2);
        assertThat(told().getLast())
                .contains(
                        "\"type\":\"nodes-ordered\"", "\"changes\":[\"remove voter-2\"]", "\"role\":\"ADMINISTRATOR\"")
                .doesNotContain(ADMIN.personId() + '"', OTHER.personId() + '"');
        assertRefused("nodes.decided", () -> engine.nodes().confirm(OTHER, number, CHANGES));
        LicenceNode.agrees(engine);
    }

    @Test
    void othersThanAdministratorsOrderNothing() {
        assertRefused("nodes.administrators-only", () -> engine.nodes().propose(AUDITOR, CHANGES));
        assertRefused("nodes.administrators-only", () -> engine.nodes().overview(FOUNDER));
        String number = engine.nodes().propose(ADMIN, CHANGES);
        roster.signedInAt = "voter-3";
        assertRefused("nodes.administrators-only", () -> engine.nodes().confirm(AUDITOR, number, CHANGES));
        assertRefused("nodes.administrators-only", () -> engine.nodes().decline(FOUNDER, number));
        assertThat(only().state()).isEqualTo(State.PROPOSED);
    }

    @Test
    void whatWasDeclinedOrOvertakenIsNotConfirmed() {
        String declined = engine.nodes().propose(ADMIN, CHANGES);
        engine.nodes().decline(OTHER, declined);
        roster.signedInAt = "voter-3";
        assertRefused("nodes.decided", () -> engine.nodes().confirm(OTHER, declined, CHANGES));
        assertThat(only().state()).isEqualTo(State.DECLINED);
        engine.nodes().propose(ADMIN, CHANGES);
        roster.number++;
        assertThat(engine.nodes().overview(ADMIN).orders())
                .extracting(Order::state)
                .containsExactly(State.STALE, State.DECLINED);
    }

    /** Two changes may be pending for the same node list, but only one can be applied. */
    @Test
    void aListIsChangedOnce() {
        String first = engine.nodes().propose(ADMIN, CHANGES);
        String second = engine.nodes().propose(ADMIN, List.of("remove voter-3"));
        roster.signedInAt = "voter-3";
        engine.nodes().confirm(OTHER, first, CHANGES);
        assertRefused("not-current", () -> engine.nodes().confirm(OTHER, second, List.of("remove voter-3")));
    }

    @Test
    void whatWouldLeaveNoQuorumIsRefusedWithTheNodesThatAreSilent() {
        roster.objection = Optional.of(new Objection("no-quorum", Map.of("silent", "voter-3")));
        assertThatThrownBy(() -> engine.nodes().propose(ADMIN, CHANGES))
                .isInstanceOfSatisfying(EngineException.NotPermitted.class, refusal -> {
                    assertThat(refusal.code()).isEqualTo("nodes.no-quorum");
                    assertThat(refusal.details()).containsEntry("silent", "voter-3");
                });
        assertThat(told()).isEmpty();
    }

    @Test
    void witnessesFindWhatWasNotOrderedByTwo() {
        String proposed = told("nodes-proposed", "a", "voter-1", "s1", "");
        assertThat(judged(proposed, told("nodes-ordered", "a", "voter-1", "s1", confirmed("b", "voter-2"))))
                .isEmpty();
        assertThat(judged(told("nodes-ordered", "a", "voter-1", "s1", confirmed("b", "voter-2"))))
                .containsExactly("nodes-unproposed");
        assertThat(judged(proposed, told("nodes-ordered", "a", "voter-1", "s1", confirmed("a", "voter-2"))))
                .containsExactly("nodes-same-person");
        assertThat(judged(proposed, told("nodes-ordered", "a", "voter-1", "s1", confirmed("b", "voter-1"))))
                .containsExactly("nodes-same-member");
        assertThat(judged(
                        proposed.replace("voter-9", "voter-8"),
                        told("nodes-ordered", "a", "voter-1", "s1", confirmed("b", "voter-2"))))
                .containsExactly("nodes-unproposed");
    }

    private static String confirmed(String by, String at) {
        return ",\"confirmed\":{\"at\":\"" + at + "\",\"by\":\"" + by + "\",\"signature\":\"s2\"}";
    }

    private static String told(String type, String by, String at, String signature, String more) {
        return "{\"id\":\"AAAAAAAAAAAAAAAAAAAAAA\",\"kind\":\"business\",\"node\":\"engine-1\",\"term\":1,"
                + "\"time\":\"2026-12-19T06:00:00Z\",\"transitions\":[{\"changes\":[\"remove voter-9\"],\"list\":\"0\","
                + "\"proposed\":{\"at\":\"" + at + "\",\"by\":\"" + by + "\",\"signature\":\"" + signature + "\"}"
                + more + ",\"type\":\"" + type + "\"}],\"v\":3}";
    }

    private static List<String> judged(String... records) {
        Conformance judge = new Conformance(hash -> Optional.empty());
        return java.util.stream.IntStream.range(0, records.length)
                .boxed()
                .flatMap(leaf -> judge.read(leaf, records[leaf].getBytes(StandardCharsets.UTF_8)).stream())
                .map(org.chancery.engine.conformance.Finding::code)
                .toList();
    }
}
