package org.chancery.features.city.console.dashboard;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.Text;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.value.TypedText;
import org.chancery.features.city.console.dashboard.CityViewLocation.Param;
import org.chancery.features.city.twin.CityVocabulary;

/** Lists the map's content in a stable order: alerts, cases, the selected layer, then the base map. */
class CityTable extends Section {

    /** Row types that are not entity types. */
    static final String ALERT = "alert";

    static final String CASE = "case";

    private static final int PAGE_SIZE = 20;

    /** @param cells supplies the link, condition and value; called only for visible rows */
    private record Row(String type, String name, String district, String grade, Supplier<List<Component>> cells) {}

    private final transient Supplier<CityViewLocation> location;
    private final Div filters = Widgets.box("city-filters");
    private final Paragraph count = Widgets.hint("");
    private final DiffingContainer rows = new DiffingContainer("city-rows");
    private final EnumMap<Param, LabelledField> fields = new EnumMap<>(Param.class);
    private transient List<Object> filterOptions = List.of();
    private transient CityViewLocation applied = CityViewLocation.DEFAULT;

    CityTable(CityFormatter formatter, Supplier<CityViewLocation> location) {
        this.location = location;
        addClassNames("city-table", "dense");
        getElement().setAttribute("aria-label", formatter.t("city.table"));
        count.setId("city-count");
        filters.getElement().setAttribute("data-key", "search");
        rows.getElement().setAttribute("data-key", "list");
        add(filters, count, rows);
    }

    void show(CityViewModel view) {
        CityViewLocation query = view.location();
        List<Row> all = allRows(view).toList();
        updateFilters(view, all.stream().map(Row::type).distinct().toList());
        String searchText = TypedText.toSearchTerm(query.get(Param.Q));
        List<Row> found = all.stream()
                .filter(row -> matches(query, Param.TYPE, row.type()) && matches(query, Param.DISTRICT, row.district()))
                .filter(row -> matches(query, Param.GRADE, row.grade())
                        && (searchText.isEmpty()
                                || TypedText.toSearchTerm(row.name()).contains(searchText)))
                .toList();
        int pages = Math.max(1, Math.ceilDiv(found.size(), PAGE_SIZE));
        int page = Math.min(query.page(), pages);
        String summary =
                found.isEmpty() ? view.t("city.table.none") : view.t("city.table.count", found.size(), page, pages);
        if (!summary.equals(count.getText())) {
            count.setText(summary);
        }
        DataTable table = new DataTable(
                view.t("city.table"),
                Stream.of("name", "type", "district", "condition", "value")
                        .map(column -> view.t("city.column." + column))
                        .toList());
        found.stream().skip((page - 1L) * PAGE_SIZE).limit(PAGE_SIZE).forEach(row -> {
            List<Component> cells = row.cells().get();
            table.addRow(
                    cells.get(0),
                    new Span(view.formatter().type(row.type())),
                    new Span(view.name(row.district())),
                    cells.get(1),
                    cells.get(2));
        });
        rows.show(pager(view, page, pages), found.isEmpty() ? new Div() : table);
    }

    void focus() {
        fields.get(Param.Q).inputElement().executeJs("this.focus()");
    }

    private static boolean matches(CityViewLocation query, Param param, String value) {
        return !query.has(param) || query.get(param).equals(value);
    }

    private Stream<Row> allRows(CityViewModel view) {
        CityMapSnapshot snapshot = view.snapshot();
        CityFormatter formatter = view.formatter();
        CityViewLocation query = view.location();
        UnaryOperator<String> district =
                id -> snapshot.feature(id).map(MapFeature::district).orElse("");
        Stream<Row> alerts = view.situation().alerts().stream().map(alert -> {
            String name = formatter.rule(alert) + " · " + view.name(alert.subject());
            return new Row(
                    ALERT,
                    name,
                    district.apply(alert.subject()),
                    "",
                    () -> List.of(
                            withKey(CityViewModel.link(query.withSelection(Param.ALERT, alert.id()), name), alert.id()),
                            new Span(
                                    view.priorityBadge(alert),
                                    new Text(" " + view.stateLabel(alert) + " "),
                                    view.attentionBadge(alert)),
                            new Span(view.formatTime(alert.raised()))));
        });
        Stream<Row> cases = view.situation().cases().stream().map(open -> {
            String name = open.number() + " · " + view.name(open.subject());
            return new Row(
                    CASE,
                    name,
                    district.apply(open.subject()),
                    "",
                    () -> List.of(
                            withKey(
                                    CityViewModel.link(query.withSelection(Param.CASE, open.number()), name),
                                    open.number()),
                            new Span(new Text(formatter.currentSteps(open) + " "), view.dueLabel(open)),
                            new Span(view.formatTime(open.started()))));
        });
        Stream<Row> graded = view.layers().stream()
                .flatMap(snapshot::inLayer)
                .sorted(Comparator.comparing(feature -> feature.hasType(CityVocabulary.BUS)))
                .map(feature -> row(view, feature, feature.grade().key()));
        Stream<Row> base = snapshot.inLayer(MapLayer.BASE)
                .filter(feature -> !view.layers().contains(snapshot.layerOf(feature.type())))
                .map(feature -> row(view, feature, ""));
        return Stream.of(alerts, cases, graded, base).flatMap(rows -> rows);
    }

    private static Row row(CityViewModel view, MapFeature feature, String grade) {
        return new Row(
                feature.type(),
                view.formatter().name(feature) + " " + feature.id(),
                feature.district(),
                grade,
                () -> List.of(
                        withKey(view.entityLink(feature.id()), feature.id()),
                        view.gradeBadge(feature),
                        new Span(feature.amount()
                                .map(view.formatter()::metric)
                                .or(() -> feature.entity()
                                        .value(CityVocabulary.USE)
                                        .or(() -> feature.entity().value(CityVocabulary.SECTOR))
                                        .map(value -> view.formatter().value("", value)))
                                .orElse(""))));
    }

    /** Sets an id, so that the link regains focus when a new alert moves it down a row. */
    private static Anchor withKey(Anchor link, String id) {
        link.setId("row-" + id);
        link.getElement().setAttribute(DiffingContainer.KEY, id);
        return link;
    }

    /** Placed above the rows, so that keyboard users need not tab through twenty rows per page. */
    private static Div pager(CityViewModel view, int page, int pages) {
        Div pager = Widgets.box("pager");
        if (page > 1) {
            pager.add(withKey(
                    CityViewModel.link(
                            view.location().with(Param.PAGE, "" + (page - 1)), view.t("city.table.previous")),
                    "previous"));
        }
        if (page < pages) {
            pager.add(withKey(
                    CityViewModel.link(view.location().with(Param.PAGE, "" + (page + 1)), view.t("city.table.next")),
                    "next"));
        }
        return pager;
    }

    /** Rebuilds the fields only when their options change, and sets their values only when the URL changes. */
    private void updateFilters(CityViewModel view, List<String> types) {
        CityViewLocation query = view.location();
        CityFormatter formatter = view.formatter();
        List<String> kinds =
                Stream.concat(Stream.of(ALERT, CASE), types.stream()).distinct().toList();
        List<String> districts = view.snapshot()
                .ofType(CityVocabulary.DISTRICT)
                .map(MapFeature::id)
                .toList();
        if (!filterOptions.equals(List.of(view.layers(), kinds, districts))) {
            filterOptions = List.of(view.layers(), kinds, districts);
            applied = CityViewLocation.DEFAULT;
            String any = view.t("city.table.any");
            Map<String, String> grades = new LinkedHashMap<>();
            Stream.of(ConditionGrade.values())
                    .filter(grade -> !view.layers().equals(List.of(MapLayer.CASES)))
                    .forEach(grade -> grades.put(
                            grade.key(),
                            view.layers().stream()
                                    .map(layer -> formatter.grade(layer, grade))
                                    .distinct()
                                    .collect(Collectors.joining(" / "))));
            filters.removeAll();
            addFilter(Param.Q, LabelledField.textInput("city-q", view.t("city.table.search"), ""));
            addFilter(
                    Param.TYPE,
                    LabelledField.select("city-type", view.t("city.column.type"), any, kinds, formatter::type));
            addFilter(
                    Param.DISTRICT,
                    LabelledField.select("city-district", view.t("city.column.district"), any, districts, view::name));
            addFilter(
                    Param.GRADE,
                    LabelledField.select(
                            "city-grade",
                            view.t("city.column.condition"),
                            any,
                            List.copyOf(grades.keySet()),
                            grades::get));
        }
        fields.forEach((param, field) -> {
            if (!query.get(param).equals(applied.get(param))) {
                field.setValue(query.get(param));
                field.inputElement()
                        .executeJs("this.value = $0", query.get(param)); // a new select has no options until this point
            }
        });
        applied = query;
    }

    private void addFilter(Param param, LabelledField field) {
        field.inputElement()
                .addEventListener("input", input -> {
                    applied = applied.with(param, field.value());
                    location.get()
                            .with(param, field.value())
                            .without(Param.PAGE)
                            .navigate();
                })
                .debounce(300);
        fields.put(param, field);
        filters.add(field);
    }
}
