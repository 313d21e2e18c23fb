package org.chancery.console.city;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.console.city.CityAddress.Part;

/** The sidebar for the selected item. One is created per selection and redrawn whenever the city changes. */
abstract class Panel extends Section {

    private static final long serialVersionUID = 1;

    final transient Room room;
    private final Patched way = new Patched("city-way");
    private final H2 title = new H2();

    Panel(Room room) {
        this.room = room;
        addClassNames("city-rail", "city-panel", "dense");
        title.setId("city-chosen");
        title.getElement().setAttribute("tabindex", "-1");
        getElement().setAttribute("aria-labelledby", "city-chosen");
        add(way, title);
    }

    /** Returns the panel for the selection, or empty if nothing is selected. */
    static Optional<Panel> of(Room room, CityAddress address) {
        if (address.has(Part.ENTITY)) {
            return Optional.of(address.has(Part.READING) ? new ReadingPanel(room) : new EntityPanel(room));
        }
        if (address.has(Part.ALERT)) {
            return Optional.of(new AlertPanel(room));
        }
        return address.has(Part.CASE) ? Optional.of(new CasePanel(room)) : Optional.empty();
    }

    /** @return the id of the entity to highlight on the map */
    abstract Optional<String> show(Sight sight);

    void focus() {
        title.getElement().executeJs("this.focus()");
    }

    /** @param above ids of the entities in the breadcrumb trail */
    final void head(Sight sight, String text, String... above) {
        List<Component> links = new ArrayList<>(List.of(Sight.to(sight.address().unchosen(), sight.t("city.whole"))));
        Stream.of(above)
                .filter(id -> !id.isEmpty())
                .distinct()
                .map(sight::toEntity)
                .forEach(links::add);
        way.show(links);
        if (!text.equals(title.getText())) {
            title.setText(text);
        }
    }

    static String district(Sight sight, String id) {
        return sight.survey().spot(id).map(Spot::district).orElse("");
    }

    /** Returns a list with a heading, or an empty element if there are no items. */
    static Div part(String heading, List<? extends Component> lines) {
        return lines.isEmpty() ? new Div() : new Div(new H3(heading), Sight.list(lines.stream()));
    }
}
