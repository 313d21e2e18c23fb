package org.chancery.console.shell;

import com.vaadin.flow.component.html.Span;
import org.chancery.engine.api.cases.CaseService;

/** A tag that shows a case's public status. */
public class CaseStatusTag extends Span {

    public CaseStatusTag(CaseService.Status status) {
        addClassNames(
                "tag", "tag-" + status.name().toLowerCase(java.util.Locale.ROOT).replace('_', '-'));
        setText(getTranslation("status." + status));
    }

    /** Uses the service's own label if it has one: a traffic jam is neither granted nor refused. */
    public CaseStatusTag(CaseService.Summary summary) {
        this(summary.status());
        String key = "outcome." + summary.service() + "." + summary.status();
        if (!getTranslation(key).equals(key)) {
            setText(getTranslation(key));
        }
    }

    /** Replaces "in progress" while the case waits for the user. Any other status says more than that. */
    public CaseStatusTag withActionNeeded(boolean needed) {
        if (needed && removeClassName("tag-open")) {
            addClassName("tag-supplement-asked");
            setText(getTranslation("nav.asked"));
        }
        return this;
    }
}
