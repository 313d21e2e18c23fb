package org.chancery.features.reports.console;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.OrderedList;
import com.vaadin.flow.component.html.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.console.diagram.BpmnViewer;
import org.chancery.console.shell.CaseStatusTag;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.StatisticsFormatter;
import org.chancery.console.shell.Widgets;
import org.chancery.features.reports.api.CaseHistory.Kind;
import org.chancery.features.reports.api.CaseHistory.Step;
import org.chancery.features.reports.api.ProcessMiningService.Analysis;
import org.chancery.features.reports.api.ProcessMiningService.Variant;
import org.chancery.features.reports.api.ProcessMiningService.VariantStep;

/** Lists the paths that cases took, by their difference from the most frequent, and draws the selected one. */
class ProcessVariantList extends Div {

    private static final int PAGE_SIZE = 10;

    private final transient StatisticsFormatter formatter = new StatisticsFormatter(getLocale());
    private final transient Analysis analysis;
    private final transient Map<String, String> texts;
    private final transient Function<Step, String> names;
    private final String xml;
    private final DataTable rows;
    private final ArrayList<NativeButton> buttons = new ArrayList<>();
    private final NativeButton more = new NativeButton(getTranslation("insight.more"), click -> showMore());
    private final H3 title = new H3();
    private final BpmnViewer diagram = new BpmnViewer();
    private final OrderedList path = Widgets.styled(new OrderedList(), "variant-path");

    /** @param analysis must contain at least one case */
    ProcessVariantList(Analysis analysis, String xml, Map<String, String> texts, Function<Step, String> names) {
        this.analysis = analysis;
        this.xml = xml;
        this.texts = texts;
        this.names = names;
        setId("variants");
        rows = new StatisticsTable(
                getTranslation("insight.variants"),
                Stream.of("insight.variant", "insight.outcome", "insight.cases", "insight.of-cases", "figures.median")
                        .map(this::getTranslation)
                        .toList());
        title.getElement().setAttribute("aria-live", "polite");
        more.addClassName("action");
        add(rows, more, title, diagram, path);
        showMore();
        select(0);
    }

    private void showMore() {
        int until = Math.min(analysis.variants().size(), buttons.size() + PAGE_SIZE);
        for (int index = buttons.size(); index < until; index++) {
            addRow(index, analysis.variants().get(index));
        }
        more.setVisible(until < analysis.variants().size());
    }

    private void addRow(int index, Variant variant) {
        NativeButton button = new NativeButton(getTranslation("insight.variant.n", index + 1), click -> {
            select(index);
            title.getElement().executeJs("this.scrollIntoView({block: 'center'})");
        });
        button.getElement().setAttribute("aria-pressed", "false");
        button.addClassName("action");
        buttons.add(button);
        Div cell = Widgets.box(
                "variant",
                button,
                new Span(index == 0 ? getTranslation("insight.usual") : describeDifference(variant)));
        rows.addRow(
                cell,
                new CaseStatusTag(variant.outcome(), texts),
                new Span(formatter.count(variant.cases())),
                new PercentageBar(variant.cases(), analysis.durations().count()),
                new Span(formatter.duration(variant.durations().percentile(50))));
    }

    private String describeDifference(Variant variant) {
        List<VariantStep> baseline = analysis.variants().getFirst().steps();
        List<String> elements =
                variant.steps().stream().map(one -> one.step().element()).toList();
        String with = summarize("insight.with", variant.steps().stream().filter(one -> !baseline.contains(one)));
        String without = summarize(
                "insight.without",
                baseline.stream().filter(one -> !elements.contains(one.step().element())));
        return with.isEmpty() && without.isEmpty() ? getTranslation("insight.same") : (with + " " + without).strip();
    }

    /** Lists the first few steps, user tasks first. */
    private String summarize(String key, Stream<VariantStep> steps) {
        List<String> all = steps.sorted(Comparator.comparing(one -> one.step().kind()))
                .map(this::label)
                .distinct()
                .toList();
        int shown = Math.min(all.size(), 4);
        String listed = String.join(getTranslation("insight.comma"), all.subList(0, shown));
        return all.isEmpty()
                ? ""
                : getTranslation(
                        key, shown < all.size() ? getTranslation("insight.and", listed, all.size() - shown) : listed);
    }

    private String label(VariantStep step) {
        String name = names.apply(step.step()) + (step.times() > 1 ? " ×" + step.times() : "");
        return step.interrupted() ? getTranslation("insight.cut-short", name) : name;
    }

    private void select(int index) {
        Variant variant = analysis.variants().get(index);
        for (int i = 0; i < buttons.size(); i++) {
            buttons.get(i).getElement().setAttribute("aria-pressed", String.valueOf(i == index));
        }
        title.setText(getTranslation("insight.path", index + 1));
        List<String> passed = Stream.concat(
                        variant.flows().stream(),
                        variant.steps().stream().map(one -> one.step().element()))
                .toList();
        diagram.show(xml, getTranslation("insight.diagram", index + 1), texts, List.of(), passed, List.of());
        path.removeAll();
        variant.steps().stream()
                .filter(one -> one.step().kind() != Kind.EVENT || !one.interrupted())
                .forEach(one -> path.add(new ListItem(label(one))));
    }
}
