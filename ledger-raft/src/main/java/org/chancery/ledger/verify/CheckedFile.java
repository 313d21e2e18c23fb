package org.chancery.ledger.verify;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The verdict on one of several files that are cross-checked against each other.
 *
 * @param alone the verdict on the file by itself
 * @param verdict the verdict given the other files
 */
record CheckedFile(Path name, byte[] bytes, Verdict alone, Verdict verdict) {

    /** A file's name and content. */
    record Read(Path name, byte[] bytes) {}

    /** Verifies the files and returns the one to report: a failing one if there is any, otherwise the first. */
    static CheckedFile of(List<Read> files, ReceiptVerifier verifier) {
        List<Verdict> alone =
                files.stream().map(file -> verifier.verify(file.bytes())).toList();
        List<Verdict.Valid> records =
                alone.stream().flatMap(CheckedFile::records).toList();
        return Stream.iterate(0, i -> i < files.size(), i -> i + 1)
                .map(i -> new CheckedFile(
                        files.get(i).name(), files.get(i).bytes(), alone.get(i), LaterStatus.of(alone.get(i), records)))
                .min(Comparator.comparingInt(CheckedFile::worth))
                .orElseThrow();
    }

    /** Returns the proven records. All of a page's count, since they may also update other cases. */
    private static Stream<Verdict.Valid> records(Verdict verdict) {
        return switch (verdict) {
            case Verdict.Valid valid -> Stream.of(valid);
            case Verdict.ValidCase page -> page.records().stream();
            default -> Stream.empty();
        };
    }

    boolean holds() {
        return verdict instanceof Verdict.Valid
                || verdict instanceof Verdict.ValidCase
                || verdict instanceof Verdict.Anchored
                || verdict instanceof Verdict.Measured;
    }

    private int worth() {
        if (holds()) {
            return 2;
        }
        return verdict instanceof Verdict.Revoked ? 1 : 0;
    }
}
