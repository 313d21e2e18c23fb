package org.chancery.console.security;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Span;
import java.util.List;
import java.util.Locale;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.engine.api.account.LoginService.Entry;

/** Renders a login audit entry as table cells, for use in any view. */
record LoginAuditCells(Component view, Locale locale, DateTimeFormats time) {

    List<String> headers() {
        return List.of(
                message("logins.when"), message("logins.what"), message("logins.way"), message("logins.network"));
    }

    List<Component> of(Entry entry) {
        String outcome = message("logins.outcome." + entry.outcome());
        Span outcomeCell = new Span(entry.times() == 1 ? outcome : message("logins.times", outcome, entry.times()));
        if (entry.outcome().isFailure()) {
            outcomeCell.addClassNames("tag", "tag-refused");
        }
        return List.of(
                new Span(time.dateTimeWithSeconds(entry.at(), locale)),
                outcomeCell,
                new Span(message("logins.way." + entry.method())),
                entry.network().isEmpty() ? new Span(message("logins.network.none")) : new Code(entry.network()));
    }

    private String message(String key, Object... parameters) {
        return view.getTranslation(key, parameters);
    }
}
