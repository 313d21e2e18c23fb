package org.chancery.console.city;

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
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.chancery.console.city.CityAddress.Part;
import org.chancery.console.shell.Field;
import org.chancery.console.shell.Rows;
import org.chancery.twin.Terms;

/** Lists the map's content in a stable order: alerts, cases, the selected layer, then the base map. */
class Listing extends Section {

    /** Row types that are not entity types. */
    static final String ALERT = "alert";

    static final String CASE = "case";

    private static final long serialVersionUID = 1;
    private static final int PAGE = 20;

    /** @param cells supplies the link, condition and value; called only for visible rows */
    private record Row(String type, String name, String district, String grade, Supplier<List<Component>> cells) {}

    private final transient Supplier<CityAddress> address;
    private final Div filters = Sight.box("city-filters");
    private final Paragraph count = Sight.hint("");
    private final Patched rows = new Patched("city-rows");
    private final EnumMap<Part, Field> fields = new EnumMap<>(Part.class);
    private transient List<Object> offered = List.of();
    private transient CityAddress applied = CityAddress.PLAIN;

    Listing(Words words, Supplier<CityAddress> address) {
        this.address = address;
        addClassNames("city-table", "dense");
        getElement().setAttribute("aria-label", words.t("city.table"));
        count.setId("city-count");
        filters.getElement().setAttribute("data-key", "search");
        rows.getElement().setAttribute("data-key", "list");
        add(filters, count, rows);
    }

    void show(Sight sight) {
        CityAddress asked = sight.address();
        List<Row> all = all(sight).toList();
        offer(sight, all.stream().map(Row::type).distinct().toList());
        String sought = asked.get(Part.Q).toLowerCase(Locale.ROOT);
        List<Row> found = all.stream()
                .filter(row -> fits(asked, Part.TYPE, row.type()) && fits(asked, Part.DISTRICT, row.district()))
                .filter(row -> fits(asked, Part.GRADE, row.grade())
                        && row.name().toLowerCase(Locale.ROOT).contains(sought))
                .toList();
        int pages = Math.max(1, Math.ceilDiv(found.size(), PAGE));
        int page = Math.min(asked.page(), pages);
        String said =
                found.isEmpty() ? sight.t("city.table.none") : sight.t("city.table.count", found.size(), page, pages);
        if (!said.equals(count.getText())) {
            count.setText(said);
        }
        Rows table = new Rows(
                sight.t("city.table"),
                Stream.of("name", "type", "district", "condition", "value")
                        .map(column -> sight.t("city.column." + column))
                        .toList());
        found.stream().skip((page - 1L) * PAGE).limit(PAGE).forEach(row -> {
            List<Component> cells = row.cells().get();
            table.row(
                    cells.get(0),
                    new Span(sight.words().type(row.type())),
                    new Span(sight.name(row.district())),
                    cells.get(1),
                    cells.get(2));
        });
        rows.show(pager(sight, page, pages), found.isEmpty() ? new Div() : table);
    }

    void focus() {
        fields.get(Part.Q).control().executeJs("this.focus()");
    }

    private static boolean fits(CityAddress asked, Part part, String value) {
        return !asked.has(part) || asked.get(part).equals(value);
    }

    private Stream<Row> all(Sight sight) {
        Survey survey = sight.survey();
        Words words = sight.words();
        CityAddress asked = sight.address();
        UnaryOperator<String> district =
                id -> survey.spot(id).map(Spot::district).orElse("");
        Stream<Row> alerts = sight.scene().alerts().stream().map(alert -> {
            String name = words.rule(alert) + " · " + sight.name(alert.subject());
            return new Row(
                    ALERT,
                    name,
                    district.apply(alert.subject()),
                    "",
                    () -> List.of(
                            keyed(Sight.to(asked.choosing(Part.ALERT, alert.id()), name), alert.id()),
                            new Span(
                                    sight.priority(alert), new Text(" " + sight.state(alert) + " "), sight.call(alert)),
                            new Span(sight.clock(alert.raised()))));
        });
        Stream<Row> cases = sight.scene().cases().stream().map(open -> {
            String name = open.number() + " · " + sight.name(open.subject());
            return new Row(
                    CASE,
                    name,
                    district.apply(open.subject()),
                    "",
                    () -> List.of(
                            keyed(Sight.to(asked.choosing(Part.CASE, open.number()), name), open.number()),
                            new Span(new Text(words.steps(open) + " "), sight.due(open)),
                            new Span(sight.clock(open.started()))));
        });
        Stream<Row> graded = survey.on(asked.layer())
                .sorted(Comparator.comparing(spot -> spot.is(Terms.BUS)))
                .map(spot -> row(sight, spot, spot.grade().key()));
        Stream<Row> ground = survey.on(Layer.BASE)
                .filter(spot -> !asked.layer().shows(spot.type()))
                .map(spot -> row(sight, spot, ""));
        return Stream.of(alerts, cases, graded, ground).flatMap(rows -> rows);
    }

    private static Row row(Sight sight, Spot spot, String grade) {
        return new Row(
                spot.type(),
                sight.words().name(spot) + " " + spot.id(),
                spot.district(),
                grade,
                () -> List.of(
                        keyed(sight.toEntity(spot.id()), spot.id()),
                        sight.grade(spot),
                        new Span(spot.amount()
                                .map(sight.words()::amount)
                                .or(() -> spot.entity()
                                        .value(Terms.USE)
                                        .or(() -> spot.entity().value(Terms.SECTOR))
                                        .map(value -> sight.words().value("", value)))
                                .orElse(""))));
    }

    /** Sets an id, so that the link regains focus when a new alert moves it down a row. */
    private static Anchor keyed(Anchor link, String id) {
        link.setId("row-" + id);
        link.getElement().setAttribute(Patched.KEY, id);
        return link;
    }

    /** Placed above the rows, so that keyboard users need not tab through twenty rows per page. */
    private static Div pager(Sight sight, int page, int pages) {
        Div pager = Sight.box("pager");
        if (page > 1) {
            pager.add(keyed(
                    Sight.to(sight.address().with(Part.PAGE, "" + (page - 1)), sight.t("city.table.previous")),
                    "previous"));
        }
        if (page < pages) {
            pager.add(keyed(
                    Sight.to(sight.address().with(Part.PAGE, "" + (page + 1)), sight.t("city.table.next")), "next"));
        }
        return pager;
    }

    /** Rebuilds the fields only when their options change, and sets their values only when the URL changes. */
    private void offer(Sight sight, List<String> types) {
        CityAddress asked = sight.address();
        Words words = sight.words();
        List<String> kinds =
                Stream.concat(Stream.of(ALERT, CASE), types.stream()).distinct().toList();
        List<String> districts =
                sight.survey().ofType(Terms.DISTRICT).map(Spot::id).toList();
        if (!offered.equals(List.of(asked.layer(), kinds, districts))) {
            offered = List.of(asked.layer(), kinds, districts);
            applied = CityAddress.PLAIN;
            String any = sight.t("city.table.any");
            Map<String, String> grades = new LinkedHashMap<>();
            Stream.of(Grade.values())
                    .filter(grade -> asked.layer() != Layer.CASES)
                    .forEach(grade -> grades.put(grade.key(), words.grade(asked.layer(), grade)));
            filters.removeAll();
            filter(Part.Q, Field.line("city-q", sight.t("city.table.search"), ""));
            filter(Part.TYPE, Field.choice("city-type", sight.t("city.column.type"), any, kinds, words::type));
            filter(
                    Part.DISTRICT,
                    Field.choice("city-district", sight.t("city.column.district"), any, districts, sight::name));
            filter(
                    Part.GRADE,
                    Field.choice(
                            "city-grade",
                            sight.t("city.column.condition"),
                            any,
                            List.copyOf(grades.keySet()),
                            grades::get));
        }
        fields.forEach((part, field) -> {
            if (!asked.get(part).equals(applied.get(part))) {
                field.set(asked.get(part));
                field.control().executeJs("this.value = $0", asked.get(part)); // a new select has no options until this point
            }
        });
        applied = asked;
    }

    private void filter(Part part, Field field) {
        field.control()
                .addEventListener("input", input -> {
                    applied = applied.with(part, field.value());
                    address.get().with(part, field.value()).without(Part.PAGE).go();
                })
                .debounce(300);
        fields.put(part, field);
        filters.add(field);
    }
}
