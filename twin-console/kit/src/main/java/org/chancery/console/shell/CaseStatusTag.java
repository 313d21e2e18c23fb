package org.chancery.console.shell;

import com.vaadin.flow.component.html.Span;
import java.util.Locale;
import java.util.Map;
import org.chancery.engine.api.cases.CaseService;

/** A tag that shows a case's public status, in its service's own words: a traffic jam is neither granted nor refused. */
public class CaseStatusTag extends Span {

    public CaseStatusTag(CaseService.Status status, Map<String, String> modelTexts) {
        addStyle(status);
        setText(CaseWording.status(modelTexts, status, this::getTranslation));
    }

    public CaseStatusTag(CaseService.Summary summary) {
        addStyle(summary.status());
        setText(CaseWording.current().status(summary, getLocale()));
    }

    private void addStyle(CaseService.Status status) {
        addClassNames("tag", "tag-" + status.name().toLowerCase(Locale.ROOT).replace('_', '-'));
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
