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
import org.chancery.console.diagram.BpmnViewer;
import org.chancery.console.diagram.DecisionTableViewer;
import org.chancery.console.diagram.DecisionTableViewer.Tone;
import org.chancery.console.shell.HtmlSelect;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.model.DecisionModel;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.workbench.ScenarioService;
import org.chancery.engine.api.workbench.ScenarioService.Coverage;
import org.chancery.engine.api.workbench.ScenarioService.Report;

/** Shows the coverage of all scenarios, or of one, on each diagram and decision table. */
final class ScenarioCoveragePanel extends Section {

    private final transient Report report;
    private final transient ModelFiles files;
    private final transient Map<String, String> texts;
    private final Div models = new Div();

    /** @param texts the service's texts */
    ScenarioCoveragePanel(Report report, ModelFiles files, Map<String, String> texts) {
        this.report = report;
        this.files = files;
        this.texts = texts;
        setId("coverage");
        Map<String, String> options = new LinkedHashMap<>(Map.of(
                "", getTranslation("scenarios.coverage.all", report.results().size())));
        report.results().forEach(result -> options.put(result.file(), ScenarioSummaryPanel.name(result.file())));
        HtmlSelect select = new HtmlSelect(options);
        select.setId("coverage-of");
        select.getElement().addPropertyChangeListener("value", change -> show(select.value()));
        NativeLabel label = new NativeLabel(getTranslation("scenarios.coverage.of"));
        label.setFor(select);
        Paragraph legend = Widgets.muted(getTranslation("scenarios.coverage.legend"));
        add(
                new H2(getTranslation("scenarios.coverage")),
                Widgets.box("scenario-actions", label, select),
                legend,
                models);
        show("");
    }

    private void show(String scenario) {
        Coverage covered = report.results().stream()
                .filter(result -> result.file().equals(scenario))
                .findFirst()
                .map(ScenarioService.Result::reached)
                .orElseGet(report::reached);
        models.removeAll();
        files.filterBySuffix(".bpmn").forEach((file, xml) -> addProcess(file, xml, covered.forFile(file)));
        files.filterBySuffix(".dmn").forEach((file, xml) -> addDecisions(file, xml, covered.forFile(file)));
    }

    private void addHeading(String file, Coverage covered) {
        models.add(
                new H3(new Code(file)),
                ScenarioSummaryPanel.coverageLine(covered, report.reachable().forFile(file)));
    }

    private void addProcess(String file, String xml, Coverage covered) {
        addHeading(file, covered);
        BpmnViewer diagram = new BpmnViewer();
        diagram.show(xml, getTranslation("scenarios.coverage.diagram"), texts, List.of(), covered.ids(), List.of());
        models.add(diagram);
        List<String> missed = new ArrayList<>(report.reachable().forFile(file).ids());
        missed.removeAll(Set.copyOf(covered.ids()));
        if (!missed.isEmpty()) {
            UnorderedList list = new UnorderedList();
            missed.forEach(id ->
                    list.add(new ListItem(new Code(id), new Text(" " + texts.getOrDefault("element." + id, "")))));
            HtmlContainer summary = new HtmlContainer("summary");
            summary.setText(getTranslation("scenarios.coverage.missed", missed.size()));
            models.add(Widgets.styled(new HtmlContainer("details", summary, list), "coverage-missed"));
        }
    }

    private void addDecisions(String file, String xml, Coverage covered) {
        addHeading(file, covered);
        Set<String> hit = Set.copyOf(covered.ids());
        for (DecisionModel decision : DecisionModel.parseAll(xml)) {
            DecisionTableViewer table = new DecisionTableViewer(decision, texts);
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
