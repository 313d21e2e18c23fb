package org.chancery.console.shell;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import java.util.Optional;

/** A row of key metrics, each with a name and an icon. */
public class MetricTiles extends UnorderedList {

    public MetricTiles() {
        addClassName("tiles");
    }

    public MetricTiles addTile(String tone, String icon, String name, String value) {
        return addTile(tone, icon, name, value, Optional.empty());
    }

    /**
     * @param tone a tone from figures.css
     * @param detailsUrl the URL of the list of counted items
     */
    public MetricTiles addTile(String tone, String icon, String name, String value, Optional<String> detailsUrl) {
        Span label = new Span(name);
        label.getElement().setAttribute("data-icon", icon);
        Span valueLabel = Widgets.styled(new Span(value), "tile-amount");
        ListItem tile = detailsUrl
                .map(url -> new ListItem(new Anchor(url, label, valueLabel)))
                .orElseGet(() -> new ListItem(label, valueLabel));
        tile.addClassName("tone-" + tone);
        add(tile);
        return this;
    }
}
