package org.chancery.audit;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.chancery.ledger.verify.ReceiptVerdict;
import org.chancery.ledger.verify.WitnessPolicy;

/**
 * The verdict on one of several files that are cross-checked against each other.
 *
 * @param individualVerdict the verdict on the file by itself
 * @param verdict the verdict given the other files
 */
record FileVerdict(Path name, byte[] bytes, ReceiptVerdict individualVerdict, ReceiptVerdict verdict) {

    /** A file's name and content. */
    record InputFile(Path name, byte[] bytes) {}

    /** Verifies the files. The one to report comes first: a failing one if there is any, and an extract last. */
    static List<FileVerdict> verifyAll(List<InputFile> files, CaseProofVerifier verifier, WitnessPolicy policy) {
        List<ReceiptVerdict> individual = files.stream()
                .map(file -> requireWitnesses(verifier.verify(file.bytes()), policy))
                .toList();
        List<ReceiptVerdict.Valid> records =
                individual.stream().flatMap(FileVerdict::records).toList();
        List<ExtractVerdict.Status> extracts = individual.stream()
                .filter(ExtractVerdict.Status.class::isInstance)
                .map(ExtractVerdict.Status.class::cast)
                .toList();
        return Stream.iterate(0, i -> i < files.size(), i -> i + 1)
                .map(i -> new FileVerdict(
                        files.get(i).name(),
                        files.get(i).bytes(),
                        individual.get(i),
                        StatusRevocationChecker.check(individual.get(i), records, extracts)))
                .sorted(Comparator.comparingInt(FileVerdict::rank))
                .toList();
    }

    /** Every member has the log key, so its signature alone never makes a file valid (I4). */
    private static ReceiptVerdict requireWitnesses(ReceiptVerdict verdict, WitnessPolicy policy) {
        return policy.requiresWitnesses() || signedRecords(verdict).isEmpty()
                ? verdict
                : new ReceiptVerdict.NotWitnessed(List.of());
    }

    /** Returns the records that a checkpoint covers directly; none unless the file is authentic. */
    static List<ReceiptVerdict.Valid> signedRecords(ReceiptVerdict verdict) {
        return switch (verdict) {
            case ReceiptVerdict.Anchored side -> List.of(side.anchor());
            case ReceiptVerdict.Measured measured -> List.of(measured.entry().anchor());
            default -> records(verdict).toList();
        };
    }

    /** Returns the proven records. All of a page's count, since they may also update other cases. */
    private static Stream<ReceiptVerdict.Valid> records(ReceiptVerdict verdict) {
        return switch (verdict) {
            case ReceiptVerdict.Valid valid -> Stream.of(valid);
            case CaseVerdict.ValidCase page -> page.records().stream();
            case ExtractVerdict.Proven extract -> Stream.of(extract.root().receipt());
            default -> Stream.empty();
        };
    }

    boolean isValid() {
        return verdict instanceof ReceiptVerdict.Valid
                || verdict instanceof CaseVerdict.ValidCase
                || verdict instanceof ReceiptVerdict.Anchored
                || verdict instanceof ReceiptVerdict.Measured
                || verdict instanceof ExtractVerdict.Proven;
    }

    private int rank() {
        if (isValid()) {
            return verdict instanceof ExtractVerdict ? 3 : 2;
        }
        return verdict instanceof CaseVerdict.Revoked ? 1 : 0;
    }
}
