package org.chancery.console.access;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Span;
import java.util.List;
import java.util.Locale;
import org.chancery.console.shell.OfficeTime;
import org.chancery.engine.Logins.Entry;

/** Renders a login audit entry as table cells, for use in any view. */
record LoginCells(Component screen, Locale locale, OfficeTime time) {

    List<String> heads() {
        return List.of(say("logins.when"), say("logins.what"), say("logins.way"), say("logins.network"));
    }

    List<Component> of(Entry entry) {
        String outcome = say("logins.outcome." + entry.outcome());
        Span what = new Span(entry.times() == 1 ? outcome : say("logins.times", outcome, entry.times()));
        if (entry.outcome().isFailure()) {
            what.addClassNames("tag", "tag-refused");
        }
        return List.of(
                new Span(time.second(entry.at(), locale)),
                what,
                new Span(say("logins.way." + entry.way())),
                entry.network().isEmpty() ? new Span(say("logins.network.none")) : new Code(entry.network()));
    }

    private String say(String key, Object... parameters) {
        return screen.getTranslation(key, parameters);
    }
}
