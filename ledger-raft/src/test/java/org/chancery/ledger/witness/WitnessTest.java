package org.chancery.ledger.witness;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.chancery.ledger.Hash;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.log.LogSigningKeys;
import org.chancery.ledger.verify.CheckpointNote;
import org.chancery.ledger.verify.CheckpointText;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.SignedNote;
import org.chancery.ledger.verify.WitnessKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests each rule of "add-checkpoint" in C2SP tlog-witness. */
class WitnessTest {

    private static final Instant NOW = Instant.parse("2026-11-24T02:00:00.789Z");
    private static final Clock CLOCK = Clock.fixed(NOW, ZoneOffset.UTC);
    private static final int LARGEST = 300;

    @TempDir
    private Path temp;

    private ForkableLogFixture log;
    private Witness witness;

    @BeforeEach
    void openWitness() {
        log = ForkableLogFixture.create(temp, LARGEST);
        witness = open();
    }

    @AfterEach
    void close() {
        witness.close();
    }

    private Witness open() {
        return Witness.open(temp.resolve("witness"), "court.example/witness", List.of(log.verifierKey()), CLOCK);
    }

    // 200

    @Test
    void consistentCheckpointIsCosignedWithATimestamp() throws MalformedTextException {
        for (int[] step : new int[][] {{0, 0}, {0, 1}, {1, 1}, {1, 7}, {7, 64}, {64, 255}, {255, 256}, {256, 300}}) {
            AddCheckpointResponse response = witness.addCheckpoint(log.request(step[0], step[1]));
            SignedNote checkpoint = log.checkpoint(step[1]);
            SignedNote cosigned = new SignedNote(checkpoint.text(), List.of(cosignatureOf(response)));
            assertThat(witness.key().verify(cosigned))
                    .isEqualTo(new WitnessKey.CosignatureStatus.Cosigned(Instant.parse("2026-11-24T02:00:00Z")));
        }
    }

    @Test
    void newestCheckpointIsServedWithTheLogsLineAndItsOwn() throws MalformedTextException {
        assertThat(witness.latestCheckpoint(ForkableLogFixture.ORIGIN)).isEmpty();
        SignedNote.Signature line = cosignatureOf(witness.addCheckpoint(log.request(0, 5)));
        SignedNote newest = witness.latestCheckpoint(ForkableLogFixture.ORIGIN).orElseThrow();
        assertThat(newest.text()).isEqualTo(log.checkpoint(5).text());
        assertThat(newest.signatures())
                .extracting(SignedNote.Signature::line)
                .last()
                .isEqualTo(line.line());
        assertThat(CheckpointNote.parse(newest.render()).isSignedBy(log.verifierKey()))
                .isTrue();
    }

    @Test
    void unknownSignaturesAreIgnoredAndDropped() {
        SignedNote note = log.checkpoint(5);
        List<SignedNote.Signature> lines = new ArrayList<>(note.signatures());
        lines.add(new SignedNote.Signature("stranger.example", 7, new byte[64]));
        lines.add(new SignedNote.Signature(ForkableLogFixture.ORIGIN, 7, new byte[64]));
        assertThat(witness.addCheckpoint(ForkableLogFixture.request(0, List.of(), new SignedNote(note.text(), lines))))
                .isInstanceOf(AddCheckpointResponse.Cosigned.class);
        assertThat(witness.latestCheckpoint(ForkableLogFixture.ORIGIN)
                        .orElseThrow()
                        .signatures())
                .hasSize(2);
    }

    @Test
    void logMayHaveSeveralKeysAndExtensionLines() throws Exception {
        LogSigningKeys second = LogSigningKeys.open(temp.resolve("second.p12"), ForkableLogFixture.ORIGIN);
        witness.close();
        witness = Witness.open(
                temp.resolve("witness"),
                "court.example/witness",
                List.of(log.verifierKey(), second.verifierKey()),
                CLOCK);
        SignedNote note = SignedNote.parse(second.sign(log.head(3), NOW).note());
        assertThat(note.text().lines()).hasSize(4);
        assertThat(witness.addCheckpoint(ForkableLogFixture.request(0, List.of(), note)))
                .isInstanceOf(AddCheckpointResponse.Cosigned.class);
    }

    // 404, 403

    @Test
    void logThatIsNotFollowedIsUnknown() throws Exception {
        LogSigningKeys other = LogSigningKeys.open(temp.resolve("other.p12"), "other.example/log");
        SignedNote note = SignedNote.parse(other.sign(log.head(3), NOW).note());
        assertRejected(AddCheckpointResponse.Reason.UNKNOWN_LOG, ForkableLogFixture.request(0, List.of(), note));
    }

    @Test
    void withoutASignatureOfATrustedKeyNothingIsSigned() throws Exception {
        LogSigningKeys attacker = LogSigningKeys.open(temp.resolve("thief.p12"), ForkableLogFixture.ORIGIN);
        SignedNote note = SignedNote.parse(attacker.sign(log.head(3), NOW).note());
        assertRejected(AddCheckpointResponse.Reason.NOT_SIGNED, ForkableLogFixture.request(0, List.of(), note));
    }

    @Test
    void invalidSignatureOfATrustedKeyInvalidatesEvenAValidOne() {
        SignedNote note = log.checkpoint(3);
        SignedNote.Signature good = note.signatures().getFirst();
        byte[] altered = good.bytes().clone();
        altered[3] ^= 1;
        SignedNote.Signature bad = new SignedNote.Signature(good.name(), good.keyId(), altered);
        for (List<SignedNote.Signature> lines : List.of(List.of(bad), List.of(good, bad), List.of(bad, good))) {
            assertRejected(
                    AddCheckpointResponse.Reason.FORGED,
                    ForkableLogFixture.request(0, List.of(), new SignedNote(note.text(), lines)));
        }
    }

    // 400

    @Test
    void oldSizeIsNotBeyondTheNewOne() {
        witness.addCheckpoint(log.request(0, 7));
        assertRejected(
                AddCheckpointResponse.Reason.OLD_BEYOND_NEW,
                ForkableLogFixture.request(7, List.of(), log.checkpoint(5)));
        assertRejected(
                AddCheckpointResponse.Reason.OLD_BEYOND_NEW,
                ForkableLogFixture.request(9, List.of(), log.checkpoint(8)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "\n",
                "\n\nNOTE",
                "old\n\nNOTE",
                "old \n\nNOTE",
                "old 00\n\nNOTE",
                "old 01\n\nNOTE",
                "old -1\n\nNOTE",
                "old +0\n\nNOTE",
                "old 0 \n\nNOTE",
                " old 0\n\nNOTE",
                "Old 0\n\nNOTE",
                "old  0\n\nNOTE",
                "old 99999999999999999999\n\nNOTE",
                "old 0\r\n\r\nNOTE",
                "old 0\nNOTE",
                "old 0\n\n\nNOTE",
                "old 0\nAAAA\n\nNOTE",
                "old 0\rCsUYapGGPo4dkMgIAUqom/Xajj7h2fB2MPA3j2jxq2I=\n\nNOTE",
                "old 0\nCsUYapGGPo4dkMgIAUqom/Xajj7h2fB2MPA3j2jxq2I\n\nNOTE",
                "old 0\nCsUYapGGPo4dkMgIAUqom/Xajj7h2fB2MPA3j2jxq2J=\n\nNOTE",
                "old 0\n CsUYapGGPo4dkMgIAUqom/Xajj7h2fB2MPA3j2jxq2I=\n\nNOTE",
                "old 0\n\n",
                "old 0\n\nNOTE\n",
                "old 0\n\nno note"
            })
    void malformedRequestIsRejected(String body) {
        String filled = body.replace("NOTE", log.checkpoint(3).render());
        assertRejected(AddCheckpointResponse.Reason.MALFORMED, filled.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void binaryInputAndOverlongProofsAreRejected() {
        byte[] latin = log.request(0, 3);
        latin[latin.length - 2] = (byte) 0xff;
        assertRejected(AddCheckpointResponse.Reason.MALFORMED, latin);
        List<Hash> long63 = Collections.nCopies(63, new Hash(new byte[32]));
        List<Hash> long64 = Collections.nCopies(64, new Hash(new byte[32]));
        assertRejected(
                AddCheckpointResponse.Reason.NOT_CONSISTENT, ForkableLogFixture.request(0, long63, log.checkpoint(3)));
        assertRejected(
                AddCheckpointResponse.Reason.MALFORMED, ForkableLogFixture.request(0, long64, log.checkpoint(3)));
        assertRejected(AddCheckpointResponse.Reason.MALFORMED, new byte[AddCheckpointRequest.MAX_BYTES + 1]);
    }

    @Test
    void malformedCheckpointIsRejected() {
        for (String text : List.of(
                "a\n1\n",
                "a\n01\n" + root() + "\n",
                "a\n1\n" + root() + "=\n",
                "\n1\n" + root() + "\n",
                "a\n1\n" + root() + "\n\nextension\n")) {
            SignedNote note = new SignedNote(text, log.checkpoint(3).signatures());
            String body = "old 0\n\n" + note.render();
            assertRejected(AddCheckpointResponse.Reason.MALFORMED, body.getBytes(StandardCharsets.UTF_8));
        }
    }

    private String root() {
        return log.head(1).root().base64();
    }

    // 409

    @Test
    void wrongOldSizeIsAnsweredWithTheRightOne() {
        assertThat(witness.addCheckpoint(log.request(1, 7))).isEqualTo(new AddCheckpointResponse.Conflict(0));
        witness.addCheckpoint(log.request(0, 7));
        assertThat(witness.addCheckpoint(log.request(0, 9))).isEqualTo(new AddCheckpointResponse.Conflict(7));
        assertThat(witness.addCheckpoint(log.request(3, 9))).isEqualTo(new AddCheckpointResponse.Conflict(7));
        assertThat(witness.addCheckpoint(log.request(8, 9))).isEqualTo(new AddCheckpointResponse.Conflict(7));
    }

    @Test
    void olderCheckpointIsNeverCosignedAgain() {
        witness.addCheckpoint(log.request(0, 7));
        assertThat(witness.addCheckpoint(log.request(0, 5))).isEqualTo(new AddCheckpointResponse.Conflict(7));
        assertThat(witness.addCheckpoint(log.request(5, 5))).isEqualTo(new AddCheckpointResponse.Conflict(7));
    }

    // 422

    @Test
    void emptyLogHasOneRootOnly() {
        SignedNote false0 = log.checkpoint(new TreeHead(0, log.head(1).root()));
        assertRejected(AddCheckpointResponse.Reason.FALSE_EMPTY_ROOT, ForkableLogFixture.request(0, List.of(), false0));
        witness.addCheckpoint(log.request(0, 0));
        assertRejected(AddCheckpointResponse.Reason.FALSE_EMPTY_ROOT, ForkableLogFixture.request(0, List.of(), false0));
    }

    @Test
    void proofFromSizeZeroMustBeEmpty() {
        assertRejected(
                AddCheckpointResponse.Reason.NOT_CONSISTENT,
                ForkableLogFixture.request(0, log.proof(3, 7), log.checkpoint(7)));
        witness.addCheckpoint(log.request(0, 0));
        assertRejected(
                AddCheckpointResponse.Reason.NOT_CONSISTENT,
                ForkableLogFixture.request(0, log.proof(3, 7), log.checkpoint(7)));
    }

    @Test
    void anyOtherProofThanTheRightOneIsRejected() {
        witness.addCheckpoint(log.request(0, 7));
        List<Hash> right = log.proof(7, 20);
        List<List<Hash>> wrong = new ArrayList<>(List.of(List.of(), log.proof(6, 20), log.proof(7, 19)));
        wrong.add(right.reversed());
        for (int i = 0; i < right.size(); i++) {
            List<Hash> shorter = new ArrayList<>(right);
            shorter.remove(i);
            wrong.add(shorter);
            List<Hash> altered = new ArrayList<>(right);
            altered.set(i, new Hash(new byte[32]));
            wrong.add(altered);
        }
        List<Hash> longer = new ArrayList<>(right);
        longer.add(right.getFirst());
        wrong.add(longer);
        for (List<Hash> proof : wrong) {
            assertRejected(
                    AddCheckpointResponse.Reason.NOT_CONSISTENT,
                    ForkableLogFixture.request(7, proof, log.checkpoint(20)));
        }
        assertRejected(
                AddCheckpointResponse.Reason.NOT_CONSISTENT, ForkableLogFixture.request(7, right, log.checkpoint(7)));
        assertThat(witness.addCheckpoint(ForkableLogFixture.request(7, right, log.checkpoint(20))))
                .isInstanceOf(AddCheckpointResponse.Cosigned.class);
    }

    @Test
    void anotherHistoryIsNotConsistent() {
        witness.addCheckpoint(log.request(0, 7));
        ForkableLogFixture fork = log.fork();
        assertRejected(AddCheckpointResponse.Reason.NOT_CONSISTENT, fork.request(7, 20));
        assertRejected(AddCheckpointResponse.Reason.NOT_CONSISTENT, fork.request(7, 8));
    }

    // split view

    @Test
    void twoRootsOfOneSizeAreRejectedAndBothSignedCheckpointsKept() throws Exception {
        witness.addCheckpoint(log.request(0, 7));
        SignedNote fork = log.fork().checkpoint(7);
        assertRejected(AddCheckpointResponse.Reason.SPLIT_VIEW, ForkableLogFixture.request(7, List.of(), fork));
        assertRejected(AddCheckpointResponse.Reason.SPLIT_VIEW, ForkableLogFixture.request(7, List.of(), fork));
        List<Path> evidence = witness.logs().iterator().next().splitViews();
        assertThat(evidence).hasSize(1);
        SignedNote first = SignedNote.parse(Files.readString(evidence.getFirst().resolve("cosigned")));
        SignedNote second =
                SignedNote.parse(Files.readString(evidence.getFirst().resolve("other")));
        for (SignedNote note : List.of(first, second)) {
            assertThat(log.verifierKey().verify(note, note.signatures().getFirst()))
                    .isTrue();
            assertThat(CheckpointText.of(note).head().size()).isEqualTo(7);
        }
        assertThat(CheckpointText.of(first).head().root())
                .isNotEqualTo(CheckpointText.of(second).head().root());
        assertThat(second.text()).isEqualTo(fork.text());
    }

    @Test
    void splitViewEvidenceIsStoredWhateverTheOldSize() {
        witness.addCheckpoint(log.request(0, 7));
        assertThat(witness.addCheckpoint(
                        ForkableLogFixture.request(0, List.of(), log.fork().checkpoint(7))))
                .isEqualTo(new AddCheckpointResponse.Conflict(7));
        assertThat(witness.logs().iterator().next().splitViews()).hasSize(1);
    }

    @Test
    void unsignedCheckpointIsNoEvidence() throws Exception {
        witness.addCheckpoint(log.request(0, 7));
        LogSigningKeys attacker = LogSigningKeys.open(temp.resolve("thief.p12"), ForkableLogFixture.ORIGIN);
        SignedNote note =
                SignedNote.parse(attacker.sign(log.fork().head(7), NOW).note());
        assertRejected(AddCheckpointResponse.Reason.NOT_SIGNED, ForkableLogFixture.request(7, List.of(), note));
        assertThat(witness.logs().iterator().next().splitViews()).isEmpty();
    }

    @Test
    void consistentCheckpointIsStillCosignedAfterASplitView() {
        witness.addCheckpoint(log.request(0, 7));
        witness.addCheckpoint(
                ForkableLogFixture.request(7, List.of(), log.fork().checkpoint(7)));
        assertThat(witness.addCheckpoint(log.request(7, 9))).isInstanceOf(AddCheckpointResponse.Cosigned.class);
    }

    private void assertRejected(AddCheckpointResponse.Reason reason, byte[] request) {
        var before = witness.latestCheckpoint(ForkableLogFixture.ORIGIN).map(SignedNote::render);
        assertThat(witness.addCheckpoint(request)).isEqualTo(new AddCheckpointResponse.Rejected(reason));
        assertThat(witness.latestCheckpoint(ForkableLogFixture.ORIGIN).map(SignedNote::render))
                .isEqualTo(before);
    }

    private static SignedNote.Signature cosignatureOf(AddCheckpointResponse response) {
        assertThat(response).isInstanceOf(AddCheckpointResponse.Cosigned.class);
        return ((AddCheckpointResponse.Cosigned) response).signature();
    }
}
