package org.chancery.engine.conformance;

import java.util.Locale;
import org.chancery.audit.StructuredMessage;
import org.chancery.engine.spi.conformance.CheckerFinding;

/** Formats findings with the messages from {@link org.chancery.audit.FindingMessages}. */
public final class CheckerFindingFormatter {

    private final org.chancery.audit.FindingMessages messages;

    public CheckerFindingFormatter(Locale locale) {
        messages = new org.chancery.audit.FindingMessages(locale);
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
