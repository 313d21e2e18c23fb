package org.chancery.features.city.console.dashboard;

import com.vaadin.flow.component.html.Div;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.chancery.console.shell.Widgets;
import org.chancery.features.city.api.CityCaseService.CityCase;
import org.chancery.features.city.console.dashboard.CityViewLocation.Param;

/** Lists the streets, devices, places and open cases that match a search. */
class CitySearchPanel extends CityDetailPanel {

    private final DiffingContainer results = new DiffingContainer("city-part");

    /** Reading all names is too slow for every refresh, so the entities are searched once for each selected time. */
    private transient Optional<CitySearch.Result> entities = Optional.empty();

    private transient Optional<Instant> searchedTime = Optional.empty();

    CitySearchPanel(CityContext context) {
        super(context);
        add(results);
    }

    @Override
    Optional<String> show(CityViewModel view) {
        String text = view.location().get(Param.FIND);
        CitySearch search = new CitySearch(text);
        CitySearch.Result found = entities.filter(
                        _ -> searchedTime.equals(view.situation().asOf()))
                .orElseGet(() -> search.find(
                        view.snapshot(),
                        CityFormatter.languageTag(view.formatter().locale())));
        entities = Optional.of(found);
        searchedTime = view.situation().asOf();
        List<CityCase> cases = view.situation().cases().stream() // loaded with this user's permissions
                .filter(open -> search.matches(open.number())
                        || search.matches(view.name(open.subject()))
                        || search.matches(view.formatter().service(open)))
                .toList();
        showHeader(view, view.t("city.search.results", text));
        results.show(
                found.isEmpty() && cases.isEmpty() ? Widgets.hint(view.t("city.search.none")) : new Div(),
                shortSection(view, "city.cases", cases, view::listEntry),
                shortSection(
                        view,
                        "city.search.streets",
                        found.streets(),
                        road -> view.placeEntry(
                                view.location().withSelection(Param.STREET, road.id()), road, view.t("city.street"))),
                shortSection(view, "city.search.devices", found.devices(), view::placeEntry),
                shortSection(view, "city.search.places", found.places(), view::placeEntry));
        return Optional.empty();
    }
}
