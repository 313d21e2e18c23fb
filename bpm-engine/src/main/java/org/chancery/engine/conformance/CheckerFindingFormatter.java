package org.chancery.engine.conformance;

import java.util.Locale;
import org.chancery.ledger.StructuredMessage;

/** Formats findings with the messages from {@link org.chancery.ledger.FindingMessages}. */
public final class CheckerFindingFormatter {

    private final org.chancery.ledger.FindingMessages messages;

    public CheckerFindingFormatter(Locale locale) {
        messages = new org.chancery.ledger.FindingMessages(locale);
    }

    /** Returns one sentence, with element ids as they appear in the model. */
    public String format(CheckerFinding finding) {
        return toMessage(finding).plain();
    }

    /** Returns the sentence as a structured message, so that the caller can substitute display names. */
    public StructuredMessage toMessage(CheckerFinding finding) {
        return messages.of(finding.code(), finding.element(), finding.details())
                .orElseThrow(() -> new IllegalStateException("no message for " + finding.code()));
    }
}
