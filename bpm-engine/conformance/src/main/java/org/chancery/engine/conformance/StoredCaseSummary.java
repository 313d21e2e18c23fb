package org.chancery.engine.conformance;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.chancery.engine.spi.conformance.CheckerFinding;

/**
 * The persisted summary of a case: its conformance result and the indexes of its entries, so that it can be replayed
 * when a new entry arrives. Token positions are not stored; they follow from the entries.
 *
 * @param ended the end time; empty while it is running
 * @param digest {@link TrackedCaseCache#chain} over the entries
 */
record StoredCaseSummary(
        Optional<ModelRef> model,
        long[] leaves,
        long steps,
        Optional<Instant> ended,
        List<CheckerFinding> findings,
        byte[] digest) {

    /** Returns whether another replay of the same entries produced the same result. */
    boolean matches(StoredCaseSummary other) {
        return model.equals(other.model)
                && Arrays.equals(leaves, other.leaves)
                && steps == other.steps
                && ended.equals(other.ended)
                && findings.equals(other.findings)
                && Arrays.equals(digest, other.digest);
    }

    long lastLeaf() {
        return leaves[leaves.length - 1];
    }

    CaseConformance toResult(String caseName, List<CheckerFinding> all) {
        Map<Boolean, List<CheckerFinding>> isPremise = all.stream()
                .collect(Collectors.partitioningBy(finding -> finding.kind() == CheckerFinding.Kind.PREMISE));
        return new CaseConformance(
                caseName, model, leaves[0], lastLeaf(), steps, ended, isPremise.get(false), isPremise.get(true));
    }

    byte[] encode() {
        CheckerStateWriter out = new CheckerStateWriter();
        out.writeLong(leaves.length);
        long previous = 0;
        for (long leaf : leaves) {
            out.writeLong(leaf - previous);
            previous = leaf;
        }
        out.writeLong(steps).writeBytes(digest).writeLong(model.isPresent() ? 1 : 0);
        model.ifPresent(out::writeModel);
        out.writeLong(ended.isPresent() ? 1 : 0);
        ended.ifPresent(out::writeInstant);
        return out.writeFindings(findings).toByteArray();
    }

    static StoredCaseSummary decode(String caseName, byte[] encoded) {
        CheckerStateReader in = new CheckerStateReader(encoded);
        long[] leaves = new long[in.readInt()];
        long previous = 0;
        for (int i = 0; i < leaves.length; i++) {
            previous += in.readLong();
            leaves[i] = previous;
        }
        long steps = in.readLong();
        byte[] digest = in.readBytes();
        Optional<ModelRef> model = in.readLong() == 1 ? Optional.of(in.readModel()) : Optional.empty();
        Optional<Instant> ended = in.readLong() == 1 ? Optional.of(in.readInstant()) : Optional.empty();
        return new StoredCaseSummary(model, leaves, steps, ended, in.readFindings(caseName), digest);
    }
}
