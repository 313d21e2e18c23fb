package org.chancery.features.access.console;

import com.vaadin.flow.component.html.Anchor;
import org.chancery.console.shell.KeyValueList;
import org.chancery.features.access.TrackerEntry;

/** Lists when, what, why and under which law for one entry. */
class TrackerEntryFacts extends KeyValueList {

    TrackerEntryFacts(AccessScreenContext context, TrackerEntry entry, AccessFormatter formatter) {
        addItem(getTranslation("tracker.when"), context.time().dateTime(entry.at(), formatter.locale()));
        addItem(getTranslation("tracker.what"), formatter.fields(entry.fields()));
        addItem(getTranslation("tracker.why"), formatter.purpose(entry));
        if (!entry.legalBasis().isEmpty()) {
            addItem(getTranslation("tracker.law"), formatter.law(entry.legalBasis()));
        }
        if (!entry.reason().isEmpty()) {
            addItem(getTranslation("tracker.reason"), formatter.reason(entry.reason()));
        }
        if (!entry.caseNumber().isEmpty()) {
            addItem(getTranslation("tracker.case"), new Anchor("case/" + entry.caseNumber(), entry.caseNumber()));
        }
    }
}
