package org.chancery.ledger.verify;

import java.util.List;
import java.util.stream.Stream;
import org.chancery.ledger.SideLedgerService;

/**
 * Naming rules for the logs of one group, which differ only in the last segment, as in {@code chancery.example/main}
 * and {@code chancery.example/east}. They share their witnesses and keys, each signing under its own name.
 */
public final class SiblingLogs {

    private SiblingLogs() {}

    /** Returns the origin of the log's sibling with this name. */
    public static String of(String log, String name) {
        return log.substring(0, log.lastIndexOf('/') + 1) + name;
    }

    /** The last part of a log's name. */
    public static String name(String log) {
        return log.substring(log.lastIndexOf('/') + 1);
    }

    /**
     * Returns the trusted keys, plus those of sibling logs renamed for this log. If the log has its own trusted key,
     * none is added, so that separately listed logs cannot sign for each other.
     */
    public static List<VerifierKey> keys(List<VerifierKey> trusted, String log) {
        if (trusted.stream().anyMatch(key -> key.name().equals(log))) {
            return trusted;
        }
        Stream<VerifierKey> borrowed =
                trusted.stream().filter(key -> isSameOrSibling(key.name(), log)).map(key -> key.withName(log));
        return Stream.concat(trusted.stream(), borrowed).distinct().toList();
    }

    /** Returns whether the other log is this one or is named as its side ledger. */
    public static boolean isSameOrSibling(String log, String other) {
        return log.equals(other)
                || name(other).matches(SideLedgerService.NAME_PATTERN) && other.equals(of(log, name(other)));
    }
}
