package org.chancery.audit.attestation;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.ledger.Hash;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.verify.CanonicalParser;
import org.chancery.ledger.verify.FormatError;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.SignedNote;
import org.chancery.ledger.verify.VerifierKey;

/**
 * A witness's statement that a log's entries are conformant, except for the listed findings. It is a C2SP signed-note
 * under the witness's dedicated Ed25519 conformance key.
 *
 * <pre>
 * chancery lawfulness v1
 * chancery.example/main                            origin of the log
 * 4713                                             size of the checked tree
 * CsUYapGGPo4dkMgIAUqom/Xajj7h2fB2MPA3j2jxq2I=     its root; checking starts at the first entry
 * time 2026-11-24T01:02:03.456Z                    signing time, UTC, ISO 8601
 * deviations 1                                     number of deviations
 * not-judged 1                                     number of unchecked findings
 * recorded 1                                       deviations recorded by two people; omitted if none
 * findings 47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU=   SHA-256 of the list, see {@link FindingListCodec}
 *
 * — court.example/witness/lawfulness AbC…
 * </pre>
 *
 * <p>The second line is not a number, so the note cannot be mistaken for a checkpoint.
 *
 * @param origin the log's name
 * @param head the checked tree head
 * @param at signing time
 * @param deviations number of deviations in the list
 * @param unchecked number of unchecked findings
 * @param recorded number of recorded deviations
 * @param findings {@link FindingListCodec#digest} of the list
 * @param note text and signatures
 */
public record ConformanceStatementNote(
        String origin,
        TreeHead head,
        Instant at,
        long deviations,
        long unchecked,
        long recorded,
        Hash findings,
        SignedNote note) {

    public static final String FIRST_LINE = "chancery lawfulness v1";

    /** The text that a witness signs. */
    public static String text(String origin, TreeHead head, Instant at, List<ConformanceFinding> allFindings) {
        long deviations = allFindings.stream()
                .filter(ConformanceFinding.Deviation.class::isInstance)
                .count();
        long unchecked = allFindings.stream()
                .filter(ConformanceFinding.Unchecked.class::isInstance)
                .count();
        long recorded = allFindings.stream()
                .filter(ConformanceFinding.Recorded.class::isInstance)
                .count();
        List<String> lines = new ArrayList<>(List.of(
                FIRST_LINE,
                origin,
                Long.toString(head.size()),
                head.root().base64(),
                "time " + at,
                "deviations " + deviations,
                "not-judged " + unchecked));
        if (recorded > 0) {
            lines.add("recorded " + recorded);
        }
        lines.add("findings "
                + FindingListCodec.digest(FindingListCodec.format(allFindings)).base64());
        return String.join("\n", lines) + "\n";
    }

    /** Parses a statement, without verifying its signatures. */
    public static ConformanceStatementNote parse(String text) throws MalformedTextException {
        SignedNote note = SignedNote.parse(text);
        List<String> lines = note.text().lines().toList();
        boolean recorded = lines.size() == 9;
        if (lines.size() != 8 && !recorded || !lines.getFirst().equals(FIRST_LINE)) {
            throw new MalformedTextException(1, FormatError.NOT_A_STATEMENT);
        }
        Hash root = CanonicalParser.hash(lines.get(3))
                .orElseThrow(() -> new MalformedTextException(4, FormatError.BAD_HASH));
        int last = lines.size() - 1;
        long recordings = recorded ? number(lines, 7, "recorded ") : 0;
        if (recorded && recordings == 0) {
            throw malformed(7);
        }
        return new ConformanceStatementNote(
                lines.get(1),
                new TreeHead(number(lines, 2, ""), root),
                value(lines, 4, "time ").flatMap(CanonicalParser::instant).orElseThrow(() -> malformed(4)),
                number(lines, 5, "deviations "),
                number(lines, 6, "not-judged "),
                recordings,
                value(lines, last, "findings ").flatMap(CanonicalParser::hash).orElseThrow(() -> malformed(last)),
                note);
    }

    /** Returns whether the key signed it. The caller decides whether to trust the key. */
    public boolean isSignedBy(VerifierKey key) {
        List<SignedNote.Signature> own =
                note.signatures().stream().filter(key::matches).toList();
        return !own.isEmpty() && own.stream().allMatch(line -> key.verify(note, line));
    }

    /** Returns whether these are the findings it was signed with. */
    public boolean matchesFindings(List<ConformanceFinding> allFindings) {
        return text(origin, head, at, allFindings).equals(note.text());
    }

    private static long number(List<String> lines, int index, String label) throws MalformedTextException {
        OptionalLong number =
                value(lines, index, label).map(CanonicalParser::number).orElse(OptionalLong.empty());
        return number.orElseThrow(() -> malformed(index));
    }

    private static Optional<String> value(List<String> lines, int index, String label) {
        return Optional.of(lines.get(index))
                .filter(line -> line.startsWith(label))
                .map(line -> line.substring(label.length()));
    }

    private static MalformedTextException malformed(int index) {
        return new MalformedTextException(index + 1, FormatError.NOT_A_STATEMENT);
    }
}
