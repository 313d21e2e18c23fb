package org.chancery.audit.attestation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.ledger.Hash;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.log.ReferenceMerkleTree;
import org.chancery.ledger.verify.CheckpointNote;
import org.chancery.ledger.verify.CheckpointText;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.MerkleFrontier;
import org.chancery.ledger.verify.SignedNote;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the conformance statement and the finding list that it commits to. */
class ConformanceStatementNoteTest {

    private static final TreeHead HEAD = new TreeHead(12, new Hash(new byte[32]));
    private static final Instant AT = Instant.parse("2026-11-24T01:02:03.456Z");
    private static final List<ConformanceFinding> FINDINGS = List.of(
            new ConformanceFinding.Deviation("Jx0Q", 3, "Activity_Approve", "completed without its approval"),
            new ConformanceFinding.Unchecked(5, "decision d7 has a withheld input"),
            new ConformanceFinding.Deviation("k77", 9, "", "ended twice"),
            new ConformanceFinding.Recorded("Jx0Q", 12, 3, "Activity_Approve", "completed without its approval"));
    private static final String SIGNATURE = "\n— w AAAAAAA=\n";

    @Test
    void statementHoldsTheCheckedSizeAndFindingCounts() throws MalformedTextException {
        String text = ConformanceStatementNote.text("log.example", HEAD, AT, FINDINGS);
        ConformanceStatementNote note = ConformanceStatementNote.parse(text + SIGNATURE);
        assertThat(note.origin()).isEqualTo("log.example");
        assertThat(note.head()).isEqualTo(HEAD);
        assertThat(note.at()).isEqualTo(AT);
        assertThat(note.deviations()).isEqualTo(2);
        assertThat(note.unchecked()).isEqualTo(1);
        assertThat(note.recorded()).isEqualTo(1);
        assertThat(note.matchesFindings(FINDINGS)).isTrue();
        assertThat(note.matchesFindings(FINDINGS.subList(0, 2))).isFalse();
        assertThat(note.matchesFindings(FINDINGS.reversed())).isFalse();
        assertThat(note.matchesFindings(List.of())).isFalse();
    }

    @Test
    void statementAndCheckpointAreNotInterchangeable() {
        String text = ConformanceStatementNote.text("log.example", HEAD, AT, FINDINGS);
        assertThatThrownBy(() -> CheckpointText.of(SignedNote.parse(text + SIGNATURE)))
                .isInstanceOf(MalformedTextException.class);
        String checkpoint = CheckpointNote.text("log.example", HEAD, AT);
        assertThatThrownBy(() -> ConformanceStatementNote.parse(checkpoint + SIGNATURE))
                .isInstanceOf(MalformedTextException.class);
    }

    @Test
    void listReadsBackAsItWasWritten() throws MalformedTextException {
        String list = FindingListCodec.format(FINDINGS);
        assertThat(list.lines()).hasSize(4);
        assertThat(FindingListCodec.parse(list)).isEqualTo(FINDINGS);
        assertThat(FindingListCodec.parse("")).isEmpty();
        assertThat(FindingListCodec.format(List.of(new ConformanceFinding.Conformant())))
                .isEmpty();
    }

    @Test
    void reasonCannotForgeAnotherLine() throws MalformedTextException {
        String list = FindingListCodec.format(List.of(
                new ConformanceFinding.Deviation("a b", 1, "c\nd", "x\ndeviation 2 e f g\u2028\u0085\r h"),
                new ConformanceFinding.Unchecked(2, "  ")));
        assertThat(list).isEqualTo("deviation 1 a_b c_d x deviation 2 e f g h\nnot-judged 2 no reason given\n");
        assertThat(FindingListCodec.format(FindingListCodec.parse(list))).isEqualTo(list);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\n",
                "deviation\n",
                "deviation 1 c e\n",
                "deviation 01 c e r\n",
                "deviation -1 c e r\n",
                "deviation 1 c e r",
                "deviation 1 c e r \n",
                "deviation 1 c  r\n",
                "not-judged 1\n",
                "not-judged 1 \n",
                "lawful 1 r\n"
            })
    void malformedListIsRejected(String list) {
        assertThatThrownBy(() -> FindingListCodec.parse(list)).isInstanceOf(MalformedTextException.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "v1|v2",
                "\n12\n|\n012\n",
                "time |",
                ".456Z|.4560Z",
                "deviations 2|deviations two",
                "not-judged 1|judged 1",
                "findings |findings x",
                "=\ntime|=\n\ntime"
            })
    void malformedStatementIsRejected(String change) {
        String text = ConformanceStatementNote.text("log.example", HEAD, AT, FINDINGS);
        String[] parts = change.split("\\|", -1);
        String changed = text.replace(parts[0], parts[1]);
        assertThat(changed).isNotEqualTo(text);
        assertThatThrownBy(() -> ConformanceStatementNote.parse(changed + SIGNATURE))
                .isInstanceOf(MalformedTextException.class);
    }

    @Test
    void frontierHasTheRootOfEveryTree() {
        MerkleFrontier frontier = new MerkleFrontier();
        ReferenceMerkleTree tree = new ReferenceMerkleTree();
        for (int size = 0; size <= 260; size++) {
            assertThat(frontier.head()).isEqualTo(new TreeHead(size, tree.root(size)));
            byte[] entry = {(byte) size, (byte) (size >> 8)};
            frontier.add(entry);
            tree.add(entry);
        }
    }
}
