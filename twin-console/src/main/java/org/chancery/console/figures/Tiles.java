package org.chancery.console.figures;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import java.util.Optional;

/** Key figures side by side, each under its name and sign. */
public class Tiles extends UnorderedList {

    private static final long serialVersionUID = 1;

    public Tiles() {
        addClassName("tiles");
    }

    public Tiles tile(String tone, String icon, String name, String amount) {
        return tile(tone, icon, name, amount, Optional.empty());
    }

    /**
     * @param tone a tone of figures.css
     * @param list address of the list of what is counted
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
