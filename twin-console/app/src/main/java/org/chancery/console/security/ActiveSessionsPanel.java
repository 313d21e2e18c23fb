package org.chancery.console.security;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.server.VaadinSession;
import java.util.List;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.security.LoginSessionRegistry.ActiveLogin;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.FeedbackArea;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.account.LoginService.Outcome;

/** Lists the user's sessions and lets the user end all but the current one. */
class ActiveSessionsPanel extends Section {

    private final transient LoginSessionRegistry registry;
    private final transient DateTimeFormats time;
    private final String person = CurrentUser.actor().personId();
    private final FeedbackArea feedback = new FeedbackArea();
    private final Div list = new Div();

    ActiveSessionsPanel(LoginSessionRegistry registry, DateTimeFormats time) {
        this.registry = registry;
        this.time = time;
        setId("sessions");
        LoginTicketService.Limits limits = registry.limits();
        long maxMinutes = limits.maxLifetime().toMinutes();
        String rule = getTranslation("sessions.limits", limits.idle().toMinutes(), maxMinutes / 60.0);
        if (registry.maxSessions() > 0) {
            rule += " " + getTranslation("sessions.at-once", registry.maxSessions());
        }

        add(new H2(getTranslation("sessions.title")), new Paragraph(rule), feedback, list);
        refresh();
    }

    private void refresh() {
        list.removeAll();
        DataTable rows = DataTable.translated(
                "sessions.title",
                "sessions.began",
                "sessions.active",
                "logins.way",
                "logins.network",
                "sessions.which");
        List<ActiveLogin> all = registry.findByUser(person);
        for (ActiveLogin session : all) {
            rows.addRow(
                    new Span(time.dateTime(session.began(), getLocale())),
                    new Span(time.dateTime(session.active(), getLocale())),
                    new Span(getTranslation("logins.way." + session.way())),
                    new Code(session.network()),
                    actionCell(session));
        }
        list.add(rows);
        if (all.size() > 2) {
            list.add(new ActionButton(getTranslation("sessions.end-others"), () -> end(registry.findByUser(person))));
        }
    }

    private Component actionCell(ActiveLogin session) {
        if (isCurrent(session)) {
            return Widgets.span("tag", getTranslation("sessions.this"));
        }
        NativeButton end = new ActionButton(getTranslation("sessions.end"), () -> end(List.of(session)));
        end.setAriaLabel(getTranslation(
                "sessions.end.named", time.dateTimeWithSeconds(session.began(), getLocale()), session.network()));
        return end;
    }

    static boolean isCurrent(ActiveLogin session) {
        return VaadinSession.getCurrent().getSession().getAttribute(LoginTicketFilter.TICKET)
                        instanceof LoginTicket current
                && current.login().equals(session.login());
    }

    private void end(List<ActiveLogin> sessions) {
        List<ActiveLogin> others =
                sessions.stream().filter(one -> !isCurrent(one)).toList();
        others.forEach(session -> registry.end(session, Outcome.ENDED));
        refresh();
        feedback.show(MessageBanner.done(
                getTranslation("sessions.ended", others.size()), getTranslation("sessions.ended.text")));
    }
}
