package org.chancery.console.figures;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import java.util.Optional;

/** A row of key metrics, each with a name and an icon. */
public class Tiles extends UnorderedList {

    private static final long serialVersionUID = 1;

    public Tiles() {
        addClassName("tiles");
    }

    public Tiles tile(String tone, String icon, String name, String amount) {
        return tile(tone, icon, name, amount, Optional.empty());
    }

    /**
     * @param tone a tone from figures.css
     * @param list the URL of the list of counted items
     */
    public Tiles tile(String tone, String icon, String name, String amount, Optional<String> list) {
        Span words = new Span(name);
        words.getElement().setAttribute("data-icon", icon);
        Span figure = new Span(amount);
        figure.addClassName("tile-amount");
        ListItem tile = list.map(address -> new ListItem(new Anchor(address, words, figure)))
                .orElseGet(() -> new ListItem(words, figure));
        tile.addClassName("tone-" + tone);
        add(tile);
        return this;
    }
}
