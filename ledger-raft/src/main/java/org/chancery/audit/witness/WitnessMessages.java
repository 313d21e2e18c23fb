package org.chancery.audit.witness;

import java.io.IOException;
import java.text.MessageFormat;
import java.util.Locale;
import java.util.ResourceBundle;
import org.chancery.ledger.FileErrorMessages;
import org.chancery.ledger.witness.CheckpointPoller;
import org.chancery.ledger.witness.SplitViewDetector;
import org.chancery.ledger.witness.WitnessComparisonTracker;

/** The witness's console messages, in Chinese or otherwise English. */
final class WitnessMessages {

    private final ResourceBundle bundle;

    WitnessMessages(Locale locale) {
        bundle = ResourceBundle.getBundle(
                WitnessMessages.class.getPackageName() + ".words",
                locale,
                ResourceBundle.Control.getNoFallbackControl(ResourceBundle.Control.FORMAT_PROPERTIES));
    }

    /** Formats a message, replacing control characters so that untrusted values cannot forge output. */
    String format(String key, Object... values) {
        Object[] plain = new Object[values.length];
        for (int i = 0; i < values.length; i++) {
            Object value =
                    values[i] instanceof IOException e ? FileErrorMessages.reason(e, bundle.getLocale()) : values[i];
            plain[i] = value.toString().replaceAll("[\\p{Cntrl}\\p{Cf}]", " ");
        }
        return new MessageFormat(bundle.getString(key), Locale.ROOT).format(plain);
    }

    String describePoll(CheckpointPoller.Result result) {
        return switch (result) {
            case CheckpointPoller.Result.Unchanged one -> format("nothing", one.origin(), one.size());
            case CheckpointPoller.Result.Cosigned one -> format("cosigned", one.origin(), one.size());
            case CheckpointPoller.Result.RolledBack one ->
                format("went-back", one.origin(), one.size(), one.cosigned());
            case CheckpointPoller.Result.Rejected one -> format("refused", format("reason." + one.reason()));
            case CheckpointPoller.Result.Unreadable one -> format("unreadable", one.reason());
            case CheckpointPoller.Result.WriteFailed one -> format("unable", one.reason());
        };
    }

    /** Describes the last comparison and, if it failed, since when it has been failing. */
    String describeStatus(WitnessComparisonTracker.Status status) {
        String comparison = describeComparison(status.result());
        return status.failingSince()
                .map(since -> comparison + " " + format("peer.since", since))
                .orElse(comparison);
    }

    String describeComparison(SplitViewDetector.Result comparison) {
        return switch (comparison) {
            case SplitViewDetector.Result.Consistent one -> format("peer.same", one.peer(), one.size());
            case SplitViewDetector.Result.NoCheckpoint one -> format("peer.nothing", one.peer());
            case SplitViewDetector.Result.Fork one ->
                format("peer.contradiction", one.peer(), one.theirs(), one.ours());
            case SplitViewDetector.Result.Invalid one -> format("peer.worthless", one.peer(), one.reason());
            case SplitViewDetector.Result.Unreadable one -> format("peer.unreadable", one.peer(), one.reason());
        };
    }
}
