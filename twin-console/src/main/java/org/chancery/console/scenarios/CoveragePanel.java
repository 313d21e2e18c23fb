package org.chancery.console.scenarios;

import com.vaadin.flow.component.HtmlContainer;
import com.vaadin.flow.component.Text;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeLabel;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.UnorderedList;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.console.diagram.DecisionTable;
import org.chancery.console.diagram.DecisionTable.Tone;
import org.chancery.console.diagram.Diagram;
import org.chancery.console.shell.Choice;
import org.chancery.engine.Decision;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.Scenarios;
import org.chancery.engine.Scenarios.Coverage;
import org.chancery.engine.Scenarios.Report;

/** Shows the coverage of all scenarios, or of one, on each diagram and decision table. */
final class CoveragePanel extends Section {

    private static final long serialVersionUID = 1;

    private final transient Report report;
    private final transient ModelFiles files;
    private final transient Map<String, String> texts;
    private final Div models = new Div();

    /** @param texts the service's texts */
    CoveragePanel(Report report, ModelFiles files, Map<String, String> texts) {
        this.report = report;
        this.files = files;
        this.texts = texts;
        setId("coverage");
        Map<String, String> options = new LinkedHashMap<>(Map.of(
                "", getTranslation("scenarios.coverage.all", report.results().size())));
        report.results().forEach(result -> options.put(result.file(), ScenarioSummary.name(result.file())));
        Choice of = new Choice(options);
        of.setId("coverage-of");
        of.getElement().addPropertyChangeListener("value", change -> show(of.value()));
        NativeLabel label = new NativeLabel(getTranslation("scenarios.coverage.of"));
        label.setFor(of);
        Paragraph legend = new Paragraph(getTranslation("scenarios.coverage.legend"));
        legend.addClassName("muted");
        add(new H2(getTranslation("scenarios.coverage")), Action.row(label, of), legend, models);
        show("");
    }

    private void show(String scenario) {
        Coverage reached = report.results().stream()
                .filter(result -> result.file().equals(scenario))
                .findFirst()
                .map(Scenarios.Result::reached)
                .orElseGet(report::reached);
        models.removeAll();
        files.ending(".bpmn").forEach((file, xml) -> process(file, xml, reached.in(file)));
        files.ending(".dmn").forEach((file, xml) -> decisions(file, xml, reached.in(file)));
    }

    private void head(String file, Coverage reached) {
        models.add(
                new H3(new Code(file)),
                ScenarioSummary.shares(reached, report.whole().in(file)));
    }

    private void process(String file, String xml, Coverage reached) {
        head(file, reached);
        Diagram diagram = new Diagram();
        diagram.show(xml, getTranslation("scenarios.coverage.diagram"), texts, List.of(), reached.ids(), List.of());
        models.add(diagram);
        List<String> missed = new ArrayList<>(report.whole().in(file).ids());
        missed.removeAll(Set.copyOf(reached.ids()));
        if (!missed.isEmpty()) {
            UnorderedList list = new UnorderedList();
            missed.forEach(id ->
                    list.add(new ListItem(new Code(id), new Text(" " + texts.getOrDefault("element." + id, "")))));
            HtmlContainer summary = new HtmlContainer("summary");
            summary.setText(getTranslation("scenarios.coverage.missed", missed.size()));
            HtmlContainer details = new HtmlContainer("details", summary, list);
            details.addClassName("coverage-missed");
            models.add(details);
        }
    }

    private void decisions(String file, String xml, Coverage reached) {
        head(file, reached);
        Set<String> hit = Set.copyOf(reached.ids());
        for (Decision decision : Decision.in(xml)) {
            DecisionTable table = new DecisionTable(decision, texts);
            for (int row = 0; row < decision.rules().size(); row++) {
                if (hit.contains(decision.rules().get(row).id())) {
                    table.markRow(row, Tone.GOOD, getTranslation("scenarios.coverage.hit"));
                } else {
                    table.markRow(row, Tone.WARNING, getTranslation("scenarios.coverage.not-hit"));
                }
            }
            models.add(table);
        }
    }
}
