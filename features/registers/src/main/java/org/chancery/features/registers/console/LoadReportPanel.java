package org.chancery.features.registers.console;

import com.vaadin.flow.component.html.Div;
import java.util.List;
import org.chancery.console.page.HtmlElements;
import org.chancery.console.page.HtmlTable;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.Widgets;
import org.chancery.features.registers.RegisterLoadService.Problem;
import org.chancery.features.registers.RegisterLoadService.Report;

/** Shows the counts of a load or a dry run, and the rows with problems. */
class LoadReportPanel extends Div {

    LoadReportPanel(Report report, RegisterFormatter formatter, ErrorMessages errors) {
        addClassName("load-report");
        add(Widgets.styled(new KeyValueList(), "across")
                .addItem(getTranslation("registers.report.created"), String.valueOf(report.created()))
                .addItem(getTranslation("registers.report.updated"), String.valueOf(report.updated()))
                .addItem(getTranslation("registers.report.unchanged"), String.valueOf(report.unchanged()))
                .addItem(getTranslation("registers.report.invalid"), String.valueOf(report.invalid())));
        if (report.problems().isEmpty()) {
            return;
        }
        HtmlTable table = new HtmlTable(
                getTranslation("registers.report.invalid"),
                List.of(
                        getTranslation("registers.row"),
                        getTranslation("registers.column"),
                        getTranslation("registers.problem")));
        for (Problem problem : report.problems()) {
            table.addRow(List.of(
                    HtmlElements.text(problem.line() == 0 ? "–" : String.valueOf(problem.line())),
                    HtmlElements.text(problem.field().isEmpty() ? "–" : problem.field()),
                    HtmlElements.text(formatter.explain(problem, errors, getLocale()))));
        }
        add(table.toComponent());
        if (report.problems().size() == Report.MAX_PROBLEMS) {
            add(Widgets.muted(getTranslation("registers.report.more", Report.MAX_PROBLEMS)));
        }
    }
}
