package org.chancery.features.city.console.dashboard;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.console.shell.Widgets;
import org.chancery.features.city.console.dashboard.CityViewLocation.Param;

/** The sidebar for the selected item. One is created per selection and redrawn whenever the city changes. */
abstract class CityDetailPanel extends Section {

    private static final int MAX_LINES = 20;

    final transient CityContext context;
    private final DiffingContainer breadcrumbs = new DiffingContainer("city-way");
    private final H2 title = new H2();

    CityDetailPanel(CityContext context) {
        this.context = context;
        addClassNames("city-rail", "city-panel", "dense");
        title.setId("city-chosen");
        title.getElement().setAttribute("tabindex", "-1");
        getElement().setAttribute("aria-labelledby", "city-chosen");
        add(breadcrumbs, title);
    }

    /** Returns the panel for the selection, or empty if nothing is selected. */
    static Optional<CityDetailPanel> of(CityContext context, CityViewLocation location) {
        if (location.has(Param.ENTITY)) {
            return Optional.of(
                    location.has(Param.READING) ? new ReadingProofPanel(context) : new CityEntityPanel(context));
        }
        if (location.has(Param.ALERT)) {
            return Optional.of(new AlertPanel(context));
        }
        if (location.has(Param.FORECAST)) {
            return Optional.of(new ForecastPanel(context));
        }
        if (location.has(Param.STREET)) {
            return Optional.of(new StreetPanel(context));
        }
        if (location.has(Param.FIND)) {
            return Optional.of(new CitySearchPanel(context));
        }
        return location.has(Param.CASE) ? Optional.of(new CityCasePanel(context)) : Optional.empty();
    }

    /** @return the id of the entity to highlight on the map */
    abstract Optional<String> show(CityViewModel view);

    /** Returns the roads that the map shows instead of the present traffic, as of the last {@link #show}. */
    List<CityMapComponent.RoadOverlay> overlay() {
        return List.of();
    }

    void focus() {
        title.getElement().executeJs("this.focus()");
    }

    /** @param ancestors ids of the entities in the breadcrumb trail */
    final void showHeader(CityViewModel view, String text, String... ancestors) {
        List<Component> links =
                new ArrayList<>(List.of(CityViewModel.link(view.location().withoutSelection(), view.t("city.whole"))));
        Stream.of(ancestors)
                .filter(id -> !id.isEmpty())
                .distinct()
                .map(view::entityLink)
                .forEach(links::add);
        breadcrumbs.show(links);
        if (!text.equals(title.getText())) {
            title.setText(text);
        }
    }

    static String district(CityViewModel view, String id) {
        return view.snapshot().feature(id).map(MapFeature::district).orElse("");
    }

    /** Returns a {@link #section} with the first items, and the number of the others. */
    static <T> Div shortSection(CityViewModel view, String headingKey, List<T> items, Function<T, Component> toLine) {
        Div section = section(
                view.t(headingKey), items.stream().limit(MAX_LINES).map(toLine).toList());
        if (items.size() > MAX_LINES) {
            section.add(Widgets.hint(view.t("city.evidence.more", items.size() - MAX_LINES)));
        }
        return section;
    }

    /** Returns a list with a heading, or an empty element if there are no items. */
    static Div section(String heading, List<? extends Component> lines) {
        return lines.isEmpty() ? new Div() : new Div(new H3(heading), CityViewModel.list(lines.stream()));
    }
}
