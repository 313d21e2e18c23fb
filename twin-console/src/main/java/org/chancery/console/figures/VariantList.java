package org.chancery.console.figures;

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
import org.chancery.console.cases.StatusTag;
import org.chancery.console.diagram.Diagram;
import org.chancery.console.shell.Rows;
import org.chancery.engine.CaseHistory.Kind;
import org.chancery.engine.CaseHistory.Step;
import org.chancery.engine.Insights.Analysis;
import org.chancery.engine.Insights.Passage;
import org.chancery.engine.Insights.Variant;

/** Lists the paths that cases took, by their difference from the most frequent, and draws the selected one. */
class VariantList extends Div {

    private static final long serialVersionUID = 1;
    private static final int AT_ONCE = 10;

    private final transient Amounts amounts = new Amounts(getLocale());
    private final transient Analysis analysis;
    private final transient Map<String, String> texts;
    private final transient Function<Step, String> names;
    private final String xml;
    private final Rows rows;
    private final ArrayList<NativeButton> choices = new ArrayList<>();
    private final NativeButton more = new NativeButton(getTranslation("insight.more"), click -> listMore());
    private final H3 title = new H3();
    private final Diagram diagram = new Diagram();
    private final OrderedList path = new OrderedList();

    /** @param analysis must contain at least one case */
    VariantList(Analysis analysis, String xml, Map<String, String> texts, Function<Step, String> names) {
        this.analysis = analysis;
        this.xml = xml;
        this.texts = texts;
        this.names = names;
        setId("variants");
        rows = new AmountRows(
                getTranslation("insight.variants"),
                Stream.of("insight.variant", "insight.outcome", "insight.cases", "insight.of-cases", "figures.median")
                        .map(this::getTranslation)
                        .toList());
        title.getElement().setAttribute("aria-live", "polite");
        more.addClassName("action");
        path.addClassName("variant-path");
        add(rows, more, title, diagram, path);
        listMore();
        choose(0);
    }

    private void listMore() {
        int until = Math.min(analysis.variants().size(), choices.size() + AT_ONCE);
        for (int index = choices.size(); index < until; index++) {
            list(index, analysis.variants().get(index));
        }
        more.setVisible(until < analysis.variants().size());
    }

    private void list(int index, Variant variant) {
        NativeButton choice = new NativeButton(getTranslation("insight.variant.n", index + 1), click -> {
            choose(index);
            title.getElement().executeJs("this.scrollIntoView({block: 'center'})");
        });
        choice.getElement().setAttribute("aria-pressed", "false");
        choice.addClassName("action");
        choices.add(choice);
        Div way = new Div(choice, new Span(index == 0 ? getTranslation("insight.usual") : difference(variant)));
        way.addClassName("variant");
        rows.row(
                way,
                new StatusTag(variant.outcome()),
                new Span(amounts.count(variant.cases())),
                new Share(variant.cases(), analysis.durations().count()),
                new Span(amounts.time(variant.durations().percentile(50))));
    }

    private String difference(Variant variant) {
        List<Passage> usual = analysis.variants().getFirst().steps();
        List<String> own =
                variant.steps().stream().map(one -> one.step().element()).toList();
        String with = some("insight.with", variant.steps().stream().filter(one -> !usual.contains(one)));
        String without = some(
                "insight.without",
                usual.stream().filter(one -> !own.contains(one.step().element())));
        return with.isEmpty() && without.isEmpty() ? getTranslation("insight.same") : (with + " " + without).strip();
    }

    /** Lists the first few steps, user tasks first. */
    private String some(String key, Stream<Passage> passages) {
        List<String> all = passages.sorted(
                        Comparator.comparing(one -> one.step().kind()))
                .map(this::words)
                .distinct()
                .toList();
        int shown = Math.min(all.size(), 4);
        String listed = String.join(getTranslation("insight.comma"), all.subList(0, shown));
        return all.isEmpty()
                ? ""
                : getTranslation(
                        key, shown < all.size() ? getTranslation("insight.and", listed, all.size() - shown) : listed);
    }

    private String words(Passage passage) {
        String name = names.apply(passage.step()) + (passage.times() > 1 ? " ×" + passage.times() : "");
        return passage.cutShort() ? getTranslation("insight.cut-short", name) : name;
    }

    private void choose(int index) {
        Variant variant = analysis.variants().get(index);
        for (int i = 0; i < choices.size(); i++) {
            choices.get(i).getElement().setAttribute("aria-pressed", String.valueOf(i == index));
        }
        title.setText(getTranslation("insight.path", index + 1));
        List<String> passed = Stream.concat(
                        variant.flows().stream(),
                        variant.steps().stream().map(one -> one.step().element()))
                .toList();
        diagram.show(xml, getTranslation("insight.diagram", index + 1), texts, List.of(), passed, List.of());
        path.removeAll();
        variant.steps().stream()
                .filter(one -> one.step().kind() != Kind.EVENT || !one.cutShort())
                .forEach(one -> path.add(new ListItem(words(one))));
    }
}
