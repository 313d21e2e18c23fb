package org.chancery.console.scenarios;

import com.vaadin.flow.component.Text;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.Scenarios.Coverage;
import org.chancery.engine.Scenarios.Part;
import org.chancery.engine.Scenarios.Report;
import org.chancery.engine.Scenarios.Result;

/** Summarises a scenario report: the pass count, the failed scenarios and the model coverage. */
public class ScenarioSummary extends Div {

    private static final long serialVersionUID = 1;

    public ScenarioSummary(Report report) {
        addClassName("scenario-summary");
        List<Result> failed =
                report.results().stream().filter(result -> !result.passed()).toList();
        int all = report.results().size();
        Paragraph verdict = new Paragraph(
                all == 0
                        ? getTranslation("scenarios.summary.none")
                        : getTranslation("scenarios.summary", all - failed.size(), all));
        verdict.addClassName("scenario-state");
        verdict.getElement().setAttribute("data-state", all == 0 ? "none" : failed.isEmpty() ? "passed" : "failed");
        add(verdict);
        if (!failed.isEmpty()) {
            String names = failed.stream().map(result -> name(result.file())).collect(Collectors.joining(", "));
            add(new Paragraph(new Text(getTranslation("scenarios.summary.failed") + " "), new Code(names)));
        }
        if (all > 0) {
            add(shares(report.reached(), report.whole()));
        }
    }

    /** Returns the scenario name for a file name. */
    static String name(String file) {
        return file.substring(0, file.length() - ModelFiles.SCENARIO.length());
    }

    static Paragraph shares(Coverage reached, Coverage whole) {
        Paragraph shares = new Paragraph();
        shares.addClassName("scenario-shares");
        for (Part.Kind kind : Part.Kind.values()) {
            String code = kind.name().toLowerCase(Locale.ROOT);
            if (whole.count(kind) > 0) {
                Span share = new Span(
                        shares.getTranslation("scenarios.share." + code, reached.count(kind), whole.count(kind)));
                share.getElement().setAttribute("data-share", code);
                shares.add(share);
            }
        }
        return shares;
    }
}
