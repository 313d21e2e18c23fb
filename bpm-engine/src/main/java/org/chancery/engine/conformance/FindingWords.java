package org.chancery.engine.conformance;

import java.util.Locale;
import org.chancery.ledger.Wording;

/** Formats findings with the messages from {@link org.chancery.ledger.FindingWords}. */
public final class FindingWords {

    private final org.chancery.ledger.FindingWords words;

    public FindingWords(Locale locale) {
        words = new org.chancery.ledger.FindingWords(locale);
    }

    /** Returns one sentence, with element ids as they appear in the model. */
    public String of(Finding finding) {
        return wording(finding).plain();
    }

    /** Returns the sentence as a structured message, so that the caller can substitute display names. */
    public Wording wording(Finding finding) {
        return words.of(finding.code(), finding.element(), finding.details())
                .orElseThrow(() -> new IllegalStateException("no message for " + finding.code()));
    }
}
