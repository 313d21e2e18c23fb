package org.chancery.console.cases;

import java.util.HashMap;
import java.util.Map;
import org.chancery.engine.Seals;

/** Preserves typed but unsent reasons across redraws while the view shows the same case. */
class TypedGrounds {

    private final Map<Seals.Place, String> texts = new HashMap<>();

    String of(Seals.Place place) {
        return texts.getOrDefault(place, "");
    }

    void keep(Seals.Place place, String text) {
        texts.put(place, text);
    }
}
