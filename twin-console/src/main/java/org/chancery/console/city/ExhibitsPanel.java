package org.chancery.console.city;

import static org.chancery.console.city.Sight.hint;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.HtmlContainer;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.Facts;
import org.chancery.engine.EngineException;
import org.chancery.twin.Evidence;
import org.chancery.twin.Exhibit;
import org.chancery.twin.Reading;
import org.chancery.twin.Twin;

/** Shows the triggering readings and the files of a city case, next to it and its tasks. Hidden for other cases. */
public class ExhibitsPanel extends Section {

    private static final long serialVersionUID = 1;
    private static final int LISTED = 8;

    private final transient Optional<Twin> twin;
    private final transient Words words;
    private final transient Function<String, Component> heading;
    private transient List<Exhibit> shown = List.of();

    ExhibitsPanel(Optional<Twin> twin, Function<Locale, Words> words, Function<String, Component> heading) {
        this.twin = twin;
        this.words = words.apply(getLocale());
        this.heading = heading;
        addClassName("exhibits");
        setVisible(false);
    }

    /** @param number the number of any case, not only a city case */
    public void show(String number) {
        try {
            List<Exhibit> now =
                    twin.map(it -> it.exhibits(SignedIn.actor(), number)).orElse(List.of());
            if (!now.equals(shown)) {
                draw(number, now);
            }
        } catch (EngineException.NotPermitted | EngineException.NotFound | EngineException.NotCurrent notNow) {
            draw(number, List.of()); // the case must remain usable without its evidence
        }
    }

    private void draw(String number, List<Exhibit> exhibits) {
        removeAll();
        setVisible(!exhibits.isEmpty());
        add(heading.apply(words.t("exhibits.title")));
        exhibits.stream()
                .filter(one -> one.kind() == Exhibit.Kind.EVIDENCE)
                .flatMap(one -> one.text().map(text -> Evidence.read(text, one.hash())).stream())
                .forEach(this::tell);
        add(folded(
                words.t("exhibits.files", exhibits.size()),
                hint(words.t("exhibits.files.about")),
                Sight.list(exhibits.stream().map(one -> file(number, one)))));
        shown = exhibits;
    }

    private void tell(Evidence evidence) {
        Facts last = new Facts();
        Stream.concat(evidence.readings().stream(), evidence.neighbours().stream())
                .filter(series -> !series.readings().isEmpty())
                .limit(LISTED)
                .forEach(series ->
                        last.fact(name(series.device()), said(series.readings().getLast())));
        evidence.faults().stream()
                .limit(LISTED)
                .forEach(
                        fault -> last.fact(name(fault.device()), words.t("city.fault." + fault.kind(), fault.count())));
        Facts touched = new Facts();
        evidence.touched().forEach((type, ids) -> touched.fact(words.type(type), names(ids)));
        add(
                hint(words.t(
                        "exhibits.frozen", words.code("alert.rule.", evidence.rule()), words.second(evidence.at()))),
                last,
                folded(words.t("exhibits.touched"), touched));
    }

    private Div said(Reading reading) {
        return new Div(
                new Div(words.amount(new Spot.Amount(reading.attribute(), reading.value(), reading.at()))),
                Sight.span("hint", words.code("city.quality.", reading.quality())));
    }

    private String names(List<String> ids) {
        return ids.stream().map(this::name).collect(Collectors.joining(" · "));
    }

    private String name(String id) {
        return twin.flatMap(it -> it.publicName(id, Words.tag(words.locale()))).orElse(id);
    }

    private Component file(String number, Exhibit exhibit) {
        String text = words.t("exhibits." + exhibit.kind(), words.second(exhibit.at()));
        if (exhibit.text().isEmpty()) {
            return new Span(words.t("exhibits.withheld", text));
        }
        Anchor link = new Anchor("city-feed/cases/" + number + "/exhibits/" + exhibit.hash(), text);
        link.getElement().setAttribute("download", true);
        link.setRouterIgnore(true);
        return link;
    }

    private static HtmlContainer folded(String summary, Component... content) {
        HtmlContainer title = new HtmlContainer("summary");
        title.setText(summary);
        HtmlContainer details = new HtmlContainer("details", title);
        details.add(content);
        return details;
    }
}
