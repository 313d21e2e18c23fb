package org.chancery.features.city.console.dashboard;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.HtmlContainer;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.features.city.twin.AlertEvidence;
import org.chancery.features.city.twin.CaseArtifact;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.DigitalTwin;
import org.chancery.features.city.twin.SensorReading;
import org.locationtech.jts.geom.Geometry;

/** Shows the triggering readings and the files of a city case, next to it and its tasks. Hidden for other cases. */
public class CaseEvidencePanel extends Section implements ConsoleModule.CasePanel {

    private static final int MAX_LISTED = 8;

    private final transient Optional<DigitalTwin> twin;
    private final transient CityFormatter formatter;
    private final transient Function<String, Component> heading;
    private transient List<CaseArtifact> shown = List.of();

    CaseEvidencePanel(
            Optional<DigitalTwin> twin,
            Function<Locale, CityFormatter> formatter,
            Function<String, Component> heading) {
        this.twin = twin;
        this.formatter = formatter.apply(getLocale());
        this.heading = heading;
        addClassName("exhibits");
        setVisible(false);
    }

    @Override
    public void show(CaseService.Summary summary, boolean current) {
        show(summary.number());
    }

    /** @param number the number of any case, not only a city case */
    public void show(String number) {
        try {
            List<CaseArtifact> now =
                    twin.map(it -> it.artifacts(CurrentUser.actor(), number)).orElse(List.of());
            if (!now.equals(shown)) {
                render(number, now);
            }
        } catch (EngineException.NotPermitted | EngineException.NotFound | EngineException.NotCurrent unavailable) {
            render(number, List.of()); // the case must remain usable without its evidence
        }
    }

    private void render(String number, List<CaseArtifact> exhibits) {
        removeAll();
        setVisible(!exhibits.isEmpty());
        add(heading.apply(formatter.t("exhibits.title")));
        ForecastPanel.linkToLatest(exhibits, formatter).map(Paragraph::new).ifPresent(this::add);
        exhibits.stream()
                .filter(one -> one.kind() == CaseArtifact.Kind.EVIDENCE)
                .flatMap(one -> one.text().map(text -> AlertEvidence.parse(text, one.hash())).stream())
                .forEach(this::addEvidence);
        add(collapsible(
                formatter.t("exhibits.files", exhibits.size()),
                Widgets.hint(formatter.t("exhibits.files.about")),
                CityViewModel.list(exhibits.stream().map(one -> downloadLink(number, one)))));
        shown = exhibits;
    }

    private void addEvidence(AlertEvidence evidence) {
        KeyValueList last = new KeyValueList();
        Stream.concat(evidence.readings().stream(), evidence.neighbours().stream())
                .filter(series -> !series.readings().isEmpty())
                .limit(MAX_LISTED)
                .forEach(series -> last.addItem(
                        name(series.device()), readingCell(series.readings().getLast())));
        evidence.faults().stream()
                .limit(MAX_LISTED)
                .forEach(fault ->
                        last.addItem(name(fault.device()), formatter.t("city.fault." + fault.kind(), fault.count())));
        KeyValueList affected = new KeyValueList();
        evidence.affected().forEach((type, ids) -> affected.addItem(formatter.type(type), names(ids)));
        twin.flatMap(it -> it.nonPersonalEntity(evidence.subject()))
                .map(this::describePlace)
                .ifPresent(this::add);
        add(
                Widgets.hint(formatter.t(
                        "exhibits.frozen",
                        formatter.label("alert.rule.", evidence.rule()),
                        formatter.dateTime(evidence.at()))),
                last,
                collapsible(formatter.t("exhibits.touched"), affected));
    }

    /** Tells a field worker, who may have no access to the map, where to go. */
    private KeyValueList describePlace(CityEntity subject) {
        KeyValueList place = new KeyValueList().addItem(formatter.type(subject.type()), name(subject.id()));
        List<String> districts = subject.links(CityVocabulary.IN_DISTRICT);
        if (!districts.isEmpty()) {
            place.addItem(formatter.attribute(CityVocabulary.IN_DISTRICT), names(districts));
        }
        subject.location()
                .map(Geometry::getInteriorPoint)
                .ifPresent(point -> place.addItem(
                        formatter.t("exhibits.position"),
                        String.format(Locale.ROOT, "%.5f, %.5f", point.getY(), point.getX())));
        return place;
    }

    private Div readingCell(SensorReading reading) {
        return new Div(
                new Div(formatter.metric(new MapFeature.Metric(reading.attribute(), reading.value(), reading.at()))),
                Widgets.span("hint", formatter.label("city.quality.", reading.quality())));
    }

    private String names(List<String> ids) {
        return ids.stream().map(this::name).collect(Collectors.joining(" · "));
    }

    private String name(String id) {
        return twin.flatMap(it -> it.publicName(id, CityFormatter.languageTag(formatter.locale())))
                .orElse(id);
    }

    private Component downloadLink(String number, CaseArtifact exhibit) {
        String text = formatter.t("exhibits." + exhibit.kind(), formatter.dateTime(exhibit.at()));
        if (exhibit.text().isEmpty()) {
            return new Span(formatter.t("exhibits.withheld", text));
        }
        return Widgets.downloadLink("city-feed/cases/" + number + "/exhibits/" + exhibit.hash(), text);
    }

    private static HtmlContainer collapsible(String summary, Component... content) {
        HtmlContainer title = new HtmlContainer("summary");
        title.setText(summary);
        HtmlContainer details = new HtmlContainer("details", title);
        details.add(content);
        return details;
    }
}
