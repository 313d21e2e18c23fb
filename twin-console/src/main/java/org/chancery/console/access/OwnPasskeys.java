package org.chancery.console.access;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.server.VaadinServletRequest;
import java.util.List;
import java.util.function.Supplier;
import org.chancery.console.shell.Field;
import org.chancery.console.shell.Notice;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Refusals;
import org.chancery.console.shell.Rows;
import org.chancery.engine.EngineException;
import org.chancery.engine.Logins;
import org.chancery.engine.Logins.Passkey;

/**
 * Manages the user's passkeys. Adding one requires the password, so that an unlocked screen is not enough to gain
 * lasting access.
 */
class OwnPasskeys extends Section {

    /** Loads the client-side script. */
    static final String SCRIPT = "import(new URL('console/passkeys.js', document.baseURI))";

    private static final long serialVersionUID = 1;

    private final transient Passkeys passkeys;
    private final transient Reassurance reassurance;
    private final transient Refusals refusals;
    private final transient OfficeTime time;
    private final transient Account person = SignedIn.current().account();
    private final Div told = new Div();
    private final Div list = new Div();
    private final Field name;
    private final Field password;

    OwnPasskeys(Passkeys passkeys, Reassurance reassurance, Refusals refusals, OfficeTime time) {
        this.passkeys = passkeys;
        this.reassurance = reassurance;
        this.refusals = refusals;
        this.time = time;
        setId("passkeys");
        name = Field.line("passkey-name", getTranslation("passkeys.name"), getTranslation("passkeys.name.hint"));
        password = Field.password("passkey-password", getTranslation("passkeys.password"));
        NativeButton add = new NativeButton(getTranslation("passkeys.add"), click -> begin());
        add.addClassNames("action", "primary");
        told.getElement().setAttribute("tabindex", "-1");
        add(new H2(getTranslation("passkeys.title")), new Paragraph(getTranslation("passkeys.text")), told, list);
        add(new H3(getTranslation("passkeys.new")), name, password, add);
        show();
    }

    private void show() {
        list.removeAll();
        try {
            List<Passkey> own = passkeys.of(person);
            Paragraph none = new Paragraph(getTranslation("passkeys.none"));
            none.addClassName("muted");
            list.add(own.isEmpty() ? none : rows(own));
        } catch (EngineException refusal) {
            list.add(refusals.notice(refusal, getLocale()));
        }
    }

    private Rows rows(List<Passkey> own) {
        Rows rows = new Rows(
                getTranslation("passkeys.title"),
                List.of(
                        getTranslation("passkeys.name"),
                        getTranslation("passkeys.added"),
                        getTranslation("passkeys.used"),
                        getTranslation("sessions.which")));
        for (Passkey passkey : own) {
            NativeButton remove = new NativeButton(getTranslation("passkeys.remove"), click -> remove(passkey));
            remove.addClassName("action");
            remove.setAriaLabel(getTranslation("passkeys.remove.named", passkey.name()));
            String used = passkey.lastUse()
                    .map(use -> time.minute(use.at(), getLocale()))
                    .orElseGet(() -> getTranslation("passkeys.never"));
            rows.row(
                    new Span(passkey.name()),
                    new Span(time.minute(passkey.added(), getLocale())),
                    new Span(passkeys.holds(passkey, person) ? used : getTranslation("passkeys.void")),
                    remove);
        }
        return rows;
    }

    /** Validates the name first, so that the device does not create a key that is never used. */
    private void begin() {
        String wanted = name.value();
        String said = password.value();
        password.clear();
        told.removeAll();
        if (wanted.isEmpty() || wanted.length() > Logins.LONGEST_NAME) {
            tell(problem(getTranslation("passkeys.name.wrong", Logins.LONGEST_NAME)));
        } else if (!reassurance.isOwn(said)) {
            tell(problem(getTranslation("passkeys.password.wrong")));
        } else {
            try {
                ask(wanted);
            } catch (EngineException refusal) {
                tell(refusals.notice(refusal, getLocale()));
            }
        }
    }

    private void ask(String wanted) {
        PasskeyChallenge asked = passkeys.challenge(VaadinServletRequest.getCurrent());
        String shown = People.name(person, getLocale()).orElse(person.username());
        String options = passkeys.creation(asked, person, getTranslation("product.name"), shown);
        getElement()
                .executeJs("return " + SCRIPT + ".then((passkeys) => passkeys.create($0))", options)
                .then(
                        String.class,
                        answer -> change(() -> added(wanted, asked, answer)),
                        failure -> tell(problem(getTranslation(
                                failure.contains("InvalidStateError") ? "passkeys.has-one" : "passkeys.not-made"))));
    }

    private Notice added(String wanted, PasskeyChallenge asked, String answer) {
        if (!passkeys.add(person, wanted, asked, answer)) {
            return problem(getTranslation("passkeys.not-accepted"));
        }
        name.clear();
        return new Notice(Notice.Kind.DONE, getTranslation("passkeys.done"), getTranslation("passkeys.done.text"));
    }

    private void remove(Passkey passkey) {
        change(() -> {
            if (passkeys.remove(person, passkey).stream().anyMatch(OwnSessions::isThis)) {
                getUI().ifPresent(ui -> ui.getPage().reload()); // redirects to the login page
            }
            return new Notice(
                    Notice.Kind.DONE, getTranslation("passkeys.removed"), getTranslation("passkeys.removed.text"));
        });
    }

    private void change(Supplier<Notice> act) {
        try {
            tell(act.get());
        } catch (EngineException refusal) {
            tell(refusals.notice(refusal, getLocale()));
        }
        show();
    }

    private Notice problem(String text) {
        return new Notice(Notice.Kind.PROBLEM, getTranslation("passkeys.not-added"), text);
    }

    private void tell(Notice notice) {
        told.removeAll();
        told.add(notice);
        told.getElement().callJsFunction("focus");
    }
}
