package org.chancery.audit.attestation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.chancery.audit.attestation.ConformanceStatementVerifier.Outcome;
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.ledger.verify.CheckpointNote;
import org.chancery.ledger.verify.SignedNote;
import org.chancery.testkit.TestSeed;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests conformance statements and finding lists forged by an attacker who has everything but the key. */
class ForgedStatementsTest {

    private static final int FLIPS = 200;

    @TempDir
    private Path court;

    @TempDir
    private Path attacker;

    private ConformanceStatementFixture signer;
    private ConformanceStatementVerifier verifier;
    private String genuine;
    private String list;
    private final Map<String, Integer> outcomes = new TreeMap<>();

    @BeforeEach
    void sign() {
        signer = ConformanceStatementFixture.create(court, "court.example/witness/lawfulness");
        verifier = new ConformanceStatementVerifier(List.of(signer.verifierKey()));
        genuine = signer.statement(12, ConformanceStatementFixture.FINDINGS);
        list = FindingListCodec.format(ConformanceStatementFixture.FINDINGS);
    }

    private void assertRejected(String name, String statement, String findings) {
        assertRejected(name, statement.getBytes(UTF_8), findings.getBytes(UTF_8));
    }

    private void assertRejected(String name, byte[] statement, byte[] findings) {
        Outcome outcome = verifier.verify(statement, Optional.of(findings));
        assertThat(outcome).as(name).isNotInstanceOf(Outcome.Genuine.class);
        outcomes.merge(outcome.getClass().getSimpleName(), 1, Integer::sum);
    }

    @Test
    void everyForgedStatementIsRejected() {
        Outcome good = verifier.verify(genuine.getBytes(UTF_8), Optional.of(list.getBytes(UTF_8)));
        assertThat(((Outcome.Genuine) good).findings()).contains(ConformanceStatementFixture.FINDINGS);
        assertBitFlipsRejected(new Random(TestSeed.get()));
        assertTextChangesRejected();
        assertListChangesRejected();
        assertForeignKeysRejected();
        System.out.println("ForgedStatementsTest: none genuine: " + outcomes);
        assertThat(outcomes.values().stream().mapToInt(Integer::intValue).sum()).isGreaterThan(400);
        assertThat(outcomes.keySet()).contains("Altered", "Malformed", "OtherList", "UnknownSigner");
    }

    private void assertBitFlipsRejected(Random random) {
        for (int i = 0; i < FLIPS; i++) {
            byte[] statement = genuine.getBytes(UTF_8);
            int at = random.nextInt(statement.length);
            statement[at] ^= (byte) (1 << random.nextInt(8));
            assertRejected("statement, byte " + at, statement, list.getBytes(UTF_8));
            byte[] findings = list.getBytes(UTF_8);
            at = random.nextInt(findings.length);
            findings[at] ^= (byte) (1 << random.nextInt(8));
            assertRejected("list, byte " + at, genuine.getBytes(UTF_8), findings);
        }
    }

    private void assertTextChangesRejected() {
        Map<String, String> changes = new TreeMap<>(Map.of(
                "deviations 2", "deviations 0",
                "not-judged 1", "not-judged 0",
                "\n12\n", "\n13\n",
                "log.example/main", "log.example/side",
                "2026-11-24", "2027-11-24",
                "lawfulness v1", "lawfulness v2",
                "\n\n", "\nextra\n\n"));
        changes.forEach((what, with) -> {
            assertThat(genuine).contains(what);
            assertRejected(what + " > " + with, genuine.replace(what, with), list);
        });
        assertRejected("carriage returns", genuine.replace("\n", "\r\n"), list);
        assertRejected("an empty line behind", genuine + "\n", list);
        assertRejected("no last newline", genuine.strip(), list);
        assertRejected("a byte order mark", "\ufeff" + genuine, list);
        assertRejected("nothing", "", list);
        String signature = genuine.substring(genuine.indexOf("\n\n") + 2);
        SignedNote.Signature line = new SignedNote.Signature(
                signer.key().name(), signer.verifierKey().keyId(), new byte[64]);
        assertRejected("signed twice, once wrongly", genuine + line.line(), list);
        String checkpoint = CheckpointNote.text(
                ConformanceStatementFixture.ORIGIN,
                ConformanceStatementFixture.head(12),
                ConformanceStatementFixture.AT);
        assertRejected("a checkpoint", signer.sign(checkpoint), list);
        String innocent = ConformanceStatementNote.text(
                ConformanceStatementFixture.ORIGIN,
                ConformanceStatementFixture.head(12),
                ConformanceStatementFixture.AT,
                List.of());
        assertRejected("the lines of an innocent statement", innocent + "\n" + signature, "");
        assertRejected(
                "another size",
                genuine.replace(
                        ConformanceStatementFixture.head(12).root().base64(),
                        ConformanceStatementFixture.head(13).root().base64()),
                list);
    }

    private void assertListChangesRejected() {
        List<String> lines = List.of(list.split("(?<=\n)"));
        for (int i = 0; i < lines.size(); i++) {
            List<String> changed = new ArrayList<>(lines);
            changed.remove(i);
            assertRejected("entry " + i + " dropped", genuine, String.join("", changed));
            changed.add(i, lines.get(i));
            changed.add(i, lines.get(i));
            assertRejected("entry " + i + " twice", genuine, String.join("", changed));
        }
        assertRejected("no entries", genuine, "");
        assertRejected("entries in another order", genuine, lines.get(1) + lines.get(0) + lines.get(2));
        assertRejected("an entry more", genuine, list + "deviation 10 k77 - forged\n");
        assertRejected("another reason", genuine, list.replace("without its approval", "with its approval"));
        assertRejected("another leaf", genuine, list.replace("deviation 3", "deviation 4"));
        assertRejected("a deviation as not judged", genuine, list.replace("deviation 9 k77 -", "not-judged 9"));
        String older = signer.statement(7, ConformanceStatementFixture.FINDINGS.subList(0, 1));
        assertRejected(
                "the list of an older statement",
                genuine,
                FindingListCodec.format(ConformanceStatementFixture.FINDINGS.subList(0, 1)));
        assertRejected("an older statement with the newer list", older, list);
        String lying = genuine.substring(0, genuine.indexOf("\n\n") + 1).replace("deviations 2", "deviations 1");
        assertRejected("signed, but it counts otherwise than its list", signer.sign(lying), list);
    }

    private void assertForeignKeysRejected() {
        ConformanceStatementFixture other =
                ConformanceStatementFixture.create(attacker, signer.key().name());
        assertRejected("a thief's key of the same name", other.statement(12, List.of()), "");
        SignedNote.Signature line = new SignedNote.Signature(
                signer.key().name(),
                signer.verifierKey().keyId(),
                other.key()
                        .sign(genuine.substring(0, genuine.indexOf("\n\n") + 1).getBytes(UTF_8)));
        String text = genuine.substring(0, genuine.indexOf("\n\n") + 1);
        assertRejected("a thief's signature under the judge's id", new SignedNote(text, List.of(line)).render(), list);
    }

    /** An older statement stays valid, but does not cover later entries. */
    @Test
    void olderStatementCoversOnlyItsSize() {
        List<ConformanceFinding> first = ConformanceStatementFixture.FINDINGS.subList(0, 1);
        Outcome outcome = verifier.verify(
                signer.statement(7, first).getBytes(UTF_8),
                Optional.of(FindingListCodec.format(first).getBytes(UTF_8)));
        assertThat(((Outcome.Genuine) outcome).note().head().size()).isEqualTo(7);
    }
}
