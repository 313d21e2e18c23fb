package org.chancery.console.scenarios;

import com.vaadin.flow.component.Text;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.workbench.ScenarioService.Coverage;
import org.chancery.engine.api.workbench.ScenarioService.Part;
import org.chancery.engine.api.workbench.ScenarioService.Report;
import org.chancery.engine.api.workbench.ScenarioService.Result;

/** Summarises a scenario report: the pass count, the failed scenarios and the model coverage. */
public class ScenarioSummaryPanel extends Div {

    public ScenarioSummaryPanel(Report report) {
        addClassName("scenario-summary");
        List<Result> failed =
                report.results().stream().filter(result -> !result.passed()).toList();
        int total = report.results().size();
        Paragraph verdict = new Paragraph(
                total == 0
                        ? getTranslation("scenarios.summary.none")
                        : getTranslation("scenarios.summary", total - failed.size(), total));
        verdict.addClassName("scenario-state");
        verdict.getElement().setAttribute("data-state", total == 0 ? "none" : failed.isEmpty() ? "passed" : "failed");
        add(verdict);
        if (!failed.isEmpty()) {
            String names = failed.stream().map(result -> name(result.file())).collect(Collectors.joining(", "));
            add(new Paragraph(new Text(getTranslation("scenarios.summary.failed") + " "), new Code(names)));
        }
        if (total > 0) {
            add(coverageLine(report.reached(), report.reachable()));
        }
    }

    /** Returns the scenario name for a file name. */
    static String name(String file) {
        return file.substring(0, file.length() - ModelFiles.SCENARIO.length());
    }

    static Paragraph coverageLine(Coverage covered, Coverage total) {
        Paragraph line = Widgets.styled(new Paragraph(), "scenario-shares");
        for (Part.Kind kind : Part.Kind.values()) {
            String code = kind.name().toLowerCase(Locale.ROOT);
            if (total.count(kind) > 0) {
                Span share = new Span(
                        line.getTranslation("scenarios.share." + code, covered.count(kind), total.count(kind)));
                share.getElement().setAttribute("data-share", code);
                line.add(share);
            }
        }
        return line;
    }
}
