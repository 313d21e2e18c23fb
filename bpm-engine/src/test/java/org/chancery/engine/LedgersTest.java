package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.casework.BareEngine.ADMIN;
import static org.chancery.engine.casework.BareEngine.AUDITOR;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.chancery.engine.conformance.Conformance;
import org.chancery.engine.conformance.Finding;
import org.chancery.engine.trial.InMemorySides;
import org.chancery.ledger.Anchor;
import org.chancery.ledger.Hash;
import org.chancery.ledger.Head;
import org.chancery.ledger.SideLedgers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the main ledger's records about side ledgers. */
class LedgersTest {

    private static final String LOG = "chancery.test/readings";
    private static final Hash FIRST = hash(0, "a".getBytes(StandardCharsets.UTF_8));
    private static final Hash SECOND = hash(0, "b".getBytes(StandardCharsets.UTF_8));
    private static final Anchor ONE = new Anchor(LOG, new Head(1, FIRST), List.of());
    private static final Anchor TWO =
            new Anchor(LOG, new Head(2, hash(1, FIRST.bytes(), SECOND.bytes())), List.of(SECOND));

    @TempDir
    private Path folder;

    /** RFC 9162 §2.1.1. */
    private static Hash hash(int domain, byte[]... parts) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update((byte) domain);
            for (byte[] part : parts) {
                digest.update(part);
            }
            return new Hash(digest.digest());
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    private static List<String> told(LicenceNode node, String type) {
        return node.ledger.leaves(0, node.ledger.head().size()).stream()
                .map(leaf -> new String(leaf.publicPart(), StandardCharsets.UTF_8))
                .filter(record -> record.contains("\"type\":\"" + type + '"'))
                .toList();
    }

    @Test
    void anAdministratorAddsOneAndTheLedgerTellsItOnce() {
        LicenceNode node = new LicenceNode(folder);
        node.ledger.sides(new InMemorySides());
        try (Engine engine = node.start()) {
            assertThatThrownBy(() -> engine.ledgers().add(AUDITOR, "readings"))
                    .isInstanceOf(EngineException.NotPermitted.class);
            assertThatThrownBy(() -> engine.ledgers().add(ADMIN, "../readings"))
                    .isInstanceOfSatisfying(
                            EngineException.NotPermitted.class,
                            refusal -> assertThat(refusal.code()).isEqualTo("ledgers.name"));
            assertThat(told(node, SideLedgers.ADDED)).isEmpty();
            engine.ledgers().add(ADMIN, "readings");
            engine.ledgers().add(ADMIN, "readings");
            assertThat(told(node, SideLedgers.ADDED))
                    .singleElement()
                    .asString()
                    .contains("\"name\":\"readings\"", "\"voters\":[\"voter-1\"]", "\"role\":\"ADMINISTRATOR\"");
            LicenceNode.agrees(engine);
        }
    }

    @Test
    void whatIsDueIsAnchoredAndWitnessesReadIt() {
        LicenceNode node = new LicenceNode(folder);
        InMemorySides sides = new InMemorySides();
        sides.due = List.of(ONE, TWO);
        node.ledger.sides(sides);
        try (Engine engine = node.start()) {
            long end = System.nanoTime() + LicenceNode.PATIENCE.toNanos();
            while (told(node, Anchor.TYPE).size() < 2) {
                assertThat(System.nanoTime()).as("time until it is told").isLessThan(end);
                LockSupport.parkNanos(20_000_000);
            }
            LicenceNode.agrees(engine);
        }
        List<Anchor> read = told(node, Anchor.TYPE).stream()
                .flatMap(record -> Anchor.in(record.getBytes(StandardCharsets.UTF_8)).stream())
                .toList();
        assertThat(read).containsExactly(ONE, TWO);
        Conformance judge = new Conformance(hash -> Optional.empty());
        assertThat(node.ledger.leaves(0, node.ledger.head().size()).stream()
                        .flatMap(leaf -> judge.read(leaf.index(), leaf.publicPart()).stream()))
                .isEmpty();
    }

    @Test
    void witnessesFindAnAnchorThatDoesNotGoOnFromTheOneBefore() {
        assertThat(judged(ONE, TWO, new Anchor(LOG, TWO.head(), List.of()))).isEmpty();
        assertThat(judged(TWO)).containsExactly("anchor-broken");
        assertThat(judged(ONE, new Anchor(LOG, new Head(2, SECOND), TWO.proof())))
                .containsExactly("anchor-broken");
        assertThat(judged(ONE, TWO, ONE)).containsExactly("anchor-broken");
        assertThat(judged(ONE, new Anchor("chancery.test/other", new Head(1, SECOND), List.of())))
                .isEmpty();
    }

    private static List<String> judged(Anchor... anchors) {
        Conformance judge = new Conformance(hash -> Optional.empty());
        return IntStream.range(0, anchors.length)
                .boxed()
                .flatMap(leaf -> judge.read(leaf, record(anchors[leaf])).stream())
                .map(Finding::code)
                .toList();
    }

    private static byte[] record(Anchor anchor) {
        String proof = anchor.proof().isEmpty()
                ? "[]"
                : "[\""
                        + String.join(
                                "\",\"",
                                anchor.proof().stream().map(Hash::base64).toList()) + "\"]";
        String checkpoint = anchor.told().get("checkpoint").toString().replace("\n", "\\n");
        return ("{\"id\":\"AAAAAAAAAAAAAAAAAAAAAA\",\"kind\":\"business\",\"node\":\"engine-1\",\"term\":1,"
                        + "\"time\":\"2026-12-19T06:00:00Z\",\"transitions\":[{\"checkpoint\":\"" + checkpoint
                        + "\",\"proof\":" + proof + ",\"type\":\"anchored\"}],\"v\":3}")
                .getBytes(StandardCharsets.UTF_8);
    }
}
