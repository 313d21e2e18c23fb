package org.chancery.features.city.console.dashboard;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.Text;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.Widgets;
import org.chancery.features.city.api.CityCaseService;
import org.chancery.features.city.api.CityCaseService.CityCase;
import org.chancery.features.city.console.dashboard.CityViewLocation.Param;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.EntityAttribute;
import org.chancery.features.city.twin.NgsiService;

/** Shows a district, road or device: its state, related entities, alerts and cases. */
class CityEntityPanel extends CityDetailPanel {

    /** Larger groups are shown as a count that links to the table. */
    private static final int MAX_LISTED_PER_TYPE = 5;

    private static final Set<String> NOT_CONTAINMENT =
            Set.of(CityVocabulary.NEIGHBOURS, CityVocabulary.NEXT_ROADS, CityVocabulary.DIVERSION);
    private static final int MAX_LINKS = 12;
    private static final int MAX_ACCESSES = 20;

    private final DiffingContainer state = new DiffingContainer("city-part");
    private final CityChart chart = new CityChart();
    private final CityActionBar actionBar;
    private final DiffingContainer related = new DiffingContainer("city-part");

    CityEntityPanel(CityContext context) {
        super(context);
        actionBar = new CityActionBar(context);
        add(state, chart, actionBar, related);
    }

    @Override
    Optional<String> show(CityViewModel view) {
        String id = view.location().get(Param.ENTITY);
        Optional<MapFeature> found = view.snapshot().feature(id);
        showHeader(
                view,
                view.name(id),
                found.filter(feature -> !feature.hasType(CityVocabulary.DISTRICT))
                        .map(MapFeature::district)
                        .orElse(""));
        chart.setVisible(found.isPresent());
        if (found.isEmpty()) {
            state.show(Widgets.hint(view.t("city.entity.none")));
            actionBar.setActions(List.of());
            related.show(authors(view, id));
            return Optional.empty();
        }
        MapFeature feature = found.get();
        List<CityCase> cases = view.situation().cases().stream()
                .filter(open -> open.subject().equals(id))
                .toList();
        List<Anchor> concerns = Stream.concat(
                        view.situation().alerts().stream()
                                .filter(alert -> alert.subject().equals(id)
                                        || alert.members().contains(id))
                                .map(view::listEntry),
                        cases.stream().map(view::listEntry))
                .toList();
        DeviceStateRenderer device = new DeviceStateRenderer(view, context.readModel(), feature);
        Span kind = Widgets.span("tag", view.formatter().type(feature.type()));
        TrafficPlanEditor editor = new TrafficPlanEditor(context, view, feature.entity());
        state.show(
                Widgets.box("city-tags", kind, view.gradeBadge(feature)),
                context.canAct(view) ? editor.guide() : new Div(),
                device.stateTable(),
                device.commands(),
                section(view.t("city.entity.concerns"), concerns),
                device.chartHeading());
        device.updateChart(chart);
        Optional<CityActionBar.Action> openCase =
                CityActionBar.openCaseAction(context, feature).filter(_ -> cases.isEmpty());
        actionBar.setActions(
                context.canAct(view)
                        ? Stream.concat(openCase.stream(), editor.actions(!cases.isEmpty()).stream())
                                .toList()
                        : List.of());
        related.show(
                device.readings(),
                device.faults(),
                accessLog(view, feature),
                relatedEntities(view, feature),
                attributeSection(view, feature),
                authors(view, id));
        return Optional.of(id);
    }

    /** Lists the cases that read the entity, with their purposes. A household device shows nothing else. */
    private Div accessLog(CityViewModel view, MapFeature feature) {
        CityFormatter formatter = view.formatter();
        List<Div> lines =
                context
                        .engine()
                        .service(CityCaseService.class)
                        .accesses(context.actor(), feature.id(), MAX_ACCESSES)
                        .stream()
                        .filter(access -> view.situation().hasOccurred(access.at()))
                        .map(access -> Widgets.box(
                                "city-step",
                                Widgets.box(
                                        "city-pair",
                                        view.caseLink(access.caseNumber()),
                                        Widgets.span("hint", view.formatTime(access.at()))),
                                new Div(access.attributes().stream()
                                        .map(formatter::attribute)
                                        .collect(Collectors.joining(" · "))),
                                Widgets.box("inset", new Text(access.purpose()))))
                        .toList();
        Div section = lines.isEmpty()
                        && feature.entity().isPersonal()
                        && view.situation().isLive()
                ? new Div(new H3(view.t("city.accesses")), Widgets.hint(view.t("city.accesses.none")))
                : section(view.t("city.accesses"), lines);
        if (lines.size() == MAX_ACCESSES) {
            section.add(Widgets.hint(view.t("city.accesses.newest", MAX_ACCESSES)));
        }
        section.setId("city-accesses");
        return section;
    }

    /** Shows who last changed the entity over NGSI-LD, if that was before the selected time. */
    private Div authors(CityViewModel view, String id) {
        NgsiService.Authorship authors = context.twin().ngsi().authorship(context.actor(), id);
        Div section = section(
                view.t("city.authors"),
                Stream.concat(
                                changeItem(view, "city.authors.last", authors.last()),
                                changeItem(view, "city.authors.wiring", authors.topology()))
                        .toList());
        section.setId("city-authors");
        return section;
    }

    private static Stream<Div> changeItem(CityViewModel view, String key, Optional<NgsiService.Write> write) {
        return write.filter(it -> view.situation().hasOccurred(it.at())).stream()
                .map(it -> Widgets.box(
                        "city-step",
                        new Div(view.t(key)),
                        Widgets.span(
                                "hint",
                                view.formatTime(it.at()) + " · "
                                        + view.formatter().person(it.by()))));
    }

    /** Lists the entities that refer to this one in a relationship, by type. */
    private static Div relatedEntities(CityViewModel view, MapFeature feature) {
        Map<String, List<MapFeature>> byType = view.snapshot()
                .features()
                .filter(other ->
                        other != feature && (other.district().equals(feature.id()) || references(other, feature.id())))
                .collect(Collectors.groupingBy(MapFeature::type, TreeMap::new, Collectors.toList()));
        List<Component> lines = new ArrayList<>();
        byType.forEach((type, features) -> {
            if (features.size() > MAX_LISTED_PER_TYPE && feature.hasType(CityVocabulary.DISTRICT)) {
                CityViewLocation table =
                        view.showing(type).asTable().with(Param.TYPE, type).with(Param.DISTRICT, feature.id());
                lines.add(Widgets.box(
                        "city-pair",
                        CityViewModel.link(table, view.formatter().type(type)),
                        new Span(view.formatter().number(features.size()))));
            } else {
                features.stream()
                        .limit(MAX_LINKS * 2L)
                        .forEach(one ->
                                lines.add(Widgets.box("city-pair", view.entityLink(one.id()), view.gradeBadge(one))));
            }
        });
        return section(view.t("city.entity.within"), lines);
    }

    private static boolean references(MapFeature other, String id) {
        return other.entity().attributes().entrySet().stream()
                .anyMatch(attribute -> !NOT_CONTAINMENT.contains(attribute.getKey())
                        && attribute.getValue() instanceof EntityAttribute.Relationship link
                        && link.objects().contains(id));
    }

    private static Div attributeSection(CityViewModel view, MapFeature feature) {
        CityFormatter formatter = view.formatter();
        KeyValueList details = new KeyValueList();
        feature.entity().attributes().forEach((name, attribute) -> {
            if (attribute instanceof EntityAttribute.Property property && !name.equals(CityVocabulary.NAME)) {
                details.addItem(formatter.attribute(name), formatter.value(name, property.value()));
            } else if (attribute instanceof EntityAttribute.Relationship link) {
                details.addItem(formatter.attribute(name), linkList(view, link.objects()));
            }
        });
        details.addItem(view.t("city.entity.id"), new Code(feature.id()));
        return new Div(new H3(view.t("city.entity.described")), details);
    }

    private static Div linkList(CityViewModel view, List<String> ids) {
        Div links = Widgets.box(
                "city-places",
                ids.stream().limit(MAX_LINKS).map(view::entityLink).toArray(Component[]::new));
        if (ids.size() > MAX_LINKS) {
            links.add(Widgets.span("hint", view.t("city.evidence.more", ids.size() - MAX_LINKS)));
        }
        return links;
    }
}
