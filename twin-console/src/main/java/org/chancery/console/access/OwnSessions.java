package org.chancery.console.access;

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
import org.chancery.console.access.OpenLogins.Open;
import org.chancery.console.shell.Notice;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Rows;
import org.chancery.engine.Logins.Outcome;

/** Lists the user's sessions and lets the user end all but the current one. */
class OwnSessions extends Section {

    private static final long serialVersionUID = 1;

    private final transient OpenLogins open;
    private final transient OfficeTime time;
    private final String person = SignedIn.actor().personId();
    private final Div told = new Div();
    private final Div list = new Div();

    OwnSessions(OpenLogins open, OfficeTime time) {
        this.open = open;
        this.time = time;
        setId("sessions");
        LoginTickets.Limits limits = open.limits();
        long longest = limits.longest().toMinutes();
        String rule = getTranslation("sessions.limits", limits.idle().toMinutes(), longest / 60.0);
        if (open.atOnce() > 0) {
            rule += " " + getTranslation("sessions.at-once", open.atOnce());
        }
        told.getElement().setAttribute("tabindex", "-1");
        add(new H2(getTranslation("sessions.title")), new Paragraph(rule), told, list);
        show();
    }

    private void show() {
        list.removeAll();
        Rows rows = new Rows(
                getTranslation("sessions.title"),
                List.of(
                        getTranslation("sessions.began"),
                        getTranslation("sessions.active"),
                        getTranslation("logins.way"),
                        getTranslation("logins.network"),
                        getTranslation("sessions.which")));
        List<Open> all = open.of(person);
        for (Open session : all) {
            rows.row(
                    new Span(time.minute(session.began(), getLocale())),
                    new Span(time.minute(session.active(), getLocale())),
                    new Span(getTranslation("logins.way." + session.way())),
                    new Code(session.network()),
                    ending(session));
        }
        list.add(rows);
        if (all.size() > 2) {
            list.add(button(getTranslation("sessions.end-others"), () -> end(open.of(person))));
        }
    }

    private Component ending(Open session) {
        if (isThis(session)) {
            Span own = new Span(getTranslation("sessions.this"));
            own.addClassName("tag");
            return own;
        }
        NativeButton end = button(getTranslation("sessions.end"), () -> end(List.of(session)));
        end.setAriaLabel(
                getTranslation("sessions.end.named", time.second(session.began(), getLocale()), session.network()));
        return end;
    }

    private static NativeButton button(String text, Runnable act) {
        NativeButton button = new NativeButton(text, click -> act.run());
        button.addClassName("action");
        return button;
    }

    static boolean isThis(Open session) {
        return VaadinSession.getCurrent().getSession().getAttribute(LastingLogin.TICKET) instanceof LoginTicket own
                && own.login().equals(session.login());
    }

    private void end(List<Open> sessions) {
        List<Open> others = sessions.stream().filter(one -> !isThis(one)).toList();
        others.forEach(session -> open.end(session, Outcome.ENDED));
        show();
        told.removeAll();
        told.add(new Notice(
                Notice.Kind.DONE,
                getTranslation("sessions.ended", others.size()),
                getTranslation("sessions.ended.text")));
        told.getElement().callJsFunction("focus"); // the focused button was removed
    }
}
