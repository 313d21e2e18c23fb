package org.chancery.features.city.console.dashboard;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.EngineException;
import org.chancery.features.city.console.dashboard.CityActionBar.Action;
import org.chancery.features.city.console.dashboard.CityActionBar.Form;
import org.chancery.features.city.console.dashboard.CityViewLocation.Param;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityState;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.NgsiService;
import org.chancery.features.city.twin.RoadRouter;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.LineString;
import tools.jackson.databind.json.JsonMapper;

/**
 * Lets an operator edit corridors, diversions, incidents and weather for the selected entity, and ask for forecasts. A route is
 * drawn with two selections, on the map or in the table; the first is kept in the URL.
 */
record TrafficPlanEditor(CityContext context, CityViewModel view, CityEntity selected) {

    /** Returns the roads of the route that is being drawn; empty if there is none. */
    static List<CityEntity> draftRoute(CityViewModel view) {
        RoadRouter router = new RoadRouter(view.snapshot().state());
        String to = view.location().get(Param.ENTITY);
        return start(view)
                .map(from -> isSign(from) ? router.findDiversion(from, to) : router.findRoute(from.id(), to))
                .filter(roads -> roads.size() > 1)
                .orElse(List.of());
    }

    /** Returns the route that is being drawn, or else the selected sign's diversion. */
    static Optional<Geometry> highlight(CityViewModel view) {
        CityState city = view.snapshot().state();
        List<CityEntity> roads = start(view).isPresent()
                ? draftRoute(view)
                : city.entity(view.location().get(Param.ENTITY)).stream()
                        .flatMap(sign -> sign.links(CityVocabulary.DIVERSION).stream())
                        .flatMap(id -> city.entity(id).stream())
                        .toList();
        return Optional.of(roads).filter(_ -> !roads.isEmpty()).map(RoadRouter::outline);
    }

    private static Optional<CityEntity> start(CityViewModel view) {
        return view.snapshot().state().entity(view.location().get(Param.FROM));
    }

    private static boolean isSign(CityEntity entity) {
        return entity.type().equals(CityVocabulary.SIGN);
    }

    /** Says which direction of a road is selected, and what to do next. */
    Div guide() {
        Div guide = nextStep();
        if (selected.type().equals(CityVocabulary.ROAD)
                && selected.location().orElse(null) instanceof LineString line
                && !line.isEmpty()
                && !line.isClosed()) {
            guide.addComponentAsFirst(new Paragraph(view.t("city.draw.heading." + heading(line))));
        }
        return guide;
    }

    private static String heading(LineString road) {
        Coordinate from = road.getStartPoint().getCoordinate();
        Coordinate to = road.getEndPoint().getCoordinate();
        double east = (to.x - from.x) * Math.cos(Math.toRadians(from.y));
        double north = to.y - from.y;
        if (Math.abs(east) > Math.abs(north)) {
            return east > 0 ? "east" : "west";
        }
        return north > 0 ? "north" : "south";
    }

    private Div nextStep() {
        Optional<CityEntity> from = start(view);
        String kind = isSign(from.orElse(selected)) ? "diversion" : "corridor";
        if (from.isEmpty()) {
            boolean canStart = !selected.links(
                            isSign(selected) ? CityVocabulary.ON_CORRIDOR : CityVocabulary.NEXT_ROADS)
                    .isEmpty();
            return canStart
                    ? new Div(new Paragraph(CityViewModel.link(
                            view.location().withLayer(MapLayer.TRAFFIC).with(Param.FROM, selected.id()),
                            view.t("city.draw." + kind))))
                    : new Div();
        }
        int roads = draftRoute(view).size();
        String next = from.get().id().equals(selected.id())
                ? "city.draw." + kind + ".next"
                : roads == 0 ? "city.draw.no-route" : "city.draw.route";
        return Widgets.box(
                "inset",
                new Paragraph(view.t(next, view.name(from.get().id()), roads)),
                CityViewModel.link(view.location().without(Param.FROM), view.t("city.draw.stop")));
    }

    /** @param hasOpenCase whether a case concerns the selected entity */
    List<Action> actions(boolean hasOpenCase) {
        if (start(view).isPresent()) {
            List<String> route = draftRoute(view).stream().map(CityEntity::id).toList();
            return route.isEmpty()
                    ? List.of()
                    : List.of(start(view)
                            .filter(TrafficPlanEditor::isSign)
                            .map(sign -> saveDiversion(sign, route))
                            .orElseGet(() -> saveCorridor(route)));
        }
        return switch (selected.type()) {
            case CityVocabulary.ROAD ->
                List.of(choice(CityVocabulary.INCIDENT, List.of("none", "accident", "roadworks")), whatIf());
            case CityVocabulary.SIGNAL -> List.of(planTraffic());
            case CityVocabulary.CORRIDOR -> {
                Action weather = choice(CityVocabulary.WEATHER, List.of("clear", "rain", "fog", "snow"));
                Action delete = new Action(
                        "delete-corridor",
                        () -> new Form(List.of(), () -> send("DELETE", "/corridors/" + encode(selected), Map.of())));
                yield hasOpenCase ? List.of(planTraffic(), weather) : List.of(planTraffic(), weather, delete);
            }
            default -> List.of();
        };
    }

    private Action planTraffic() {
        return new Action("plan", () -> {
            DailyPeriodFields period = DailyPeriodFields.create(context.formatter());
            return CityActionBar.openCaseForm(context, "ctt", selected.id(), period.all(), period::toFacts);
        });
    }

    private Action whatIf() {
        return new Action("what-if", () -> {
            LabelledField change = LabelledField.select(
                    "city-obstruction",
                    view.t("city.forecast.obstruction"),
                    view.t("city.act.unchosen"),
                    List.of("closed", "lane"),
                    option -> view.t("city.forecast.obstruction." + option));
            DailyPeriodFields period = DailyPeriodFields.create(context.formatter());
            return new Form(
                    Stream.concat(Stream.of(change), period.all().stream()).toList(), () -> {
                        String id = context.forecasts()
                                .startWhatIf(
                                        context.actor(),
                                        selected.id(),
                                        change.value().equals("closed"),
                                        period.toPeriod());
                        view.location().withSelection(Param.FORECAST, id).navigate();
                    });
        });
    }

    private Action saveCorridor(List<String> route) {
        return new Action("save-corridor", () -> {
            LabelledField name = LabelledField.textInput(
                            "city-name", view.t("city.draw.name"), view.t("city.draw.name.hint"))
                    .with("maxlength", "60");
            return new Form(List.of(name), () -> {
                send(
                        "POST",
                        "/corridors",
                        Map.of("name", name.value(), "from", route.getFirst(), "to", route.getLast()));
                view.location().without(Param.FROM).navigate();
            });
        });
    }

    private Action saveDiversion(CityEntity sign, List<String> route) {
        return new Action(
                "save-diversion",
                () -> new Form(List.of(), () -> {
                    set(sign, CityVocabulary.DIVERSION, Map.of("object", route));
                    view.location().without(Param.FROM).navigate();
                }));
    }

    private Action choice(String attribute, List<String> options) {
        return new Action(attribute, () -> {
            LabelledField field = LabelledField.select(
                    "city-choice",
                    view.formatter().attribute(attribute),
                    view.t("city.act.unchosen"),
                    options,
                    option -> view.formatter().value(attribute, option));
            return new Form(
                    List.of(field),
                    () -> set(selected, attribute, options.contains(field.value()) ? field.value() : ""));
        });
    }

    private void set(CityEntity entity, String attribute, Object value) {
        send("POST", "/entities/" + encode(entity) + "/attrs", Map.of(attribute, value));
    }

    private static String encode(CityEntity entity) {
        return URLEncoder.encode(entity.id(), StandardCharsets.UTF_8);
    }

    private void send(String method, String target, Map<String, Object> body) {
        NgsiService.Response response = context.twin()
                .ngsi()
                .handle(
                        context.actor(),
                        NgsiService.Request.json(
                                method, target, JsonMapper.shared().writeValueAsBytes(body)));
        if (response.status() >= 300) {
            throw new EngineException.InvalidInput(
                    "",
                    switch (response.status()) {
                        case 403 -> "city.problem.administrators-only";
                        case 409 -> "city.problem.corridor-in-use";
                        case 422 -> "city.problem.no-signal";
                        default -> "city.problem.not-saved";
                    },
                    Map.of(
                            "detail",
                            JsonMapper.shared()
                                    .readTree(response.body())
                                    .path("detail")
                                    .asString()));
        }
    }
}
