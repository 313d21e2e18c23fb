package org.chancery.console.notices;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import java.util.List;
import java.util.Optional;
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.Field;
import org.chancery.console.shell.Notice;
import org.chancery.console.shell.Refusals;
import org.chancery.engine.EngineException;
import org.chancery.engine.Notices;
import org.chancery.engine.Notices.Contact;

/** Edits the applicant's address for one channel. Messages use the language in which the address was entered. */
class ContactForm extends Section {

    private static final long serialVersionUID = 1;

    private final transient Notices notices;
    private final transient Refusals refusals;
    private final String channel;
    private final Div outcome = new Div();
    private final Paragraph present = new Paragraph();
    private final Field address;
    private final Div waiting = new Div();
    private final NativeButton save = new NativeButton(getTranslation("contact.save"), click -> save());
    private final NativeButton stop = new NativeButton(getTranslation("contact.stop"), click -> stop());

    ContactForm(Notices notices, String channel, Refusals refusals) {
        this.notices = notices;
        this.channel = channel;
        this.refusals = refusals;
        String name = getTranslation("channel." + channel);
        address = Field.line(
                "contact-" + channel, getTranslation("contact.address", name), getTranslation("contact.hint"));
        addClassName("contact");
        waiting.addClassName("contact-code");
        outcome.getElement().setAttribute("tabindex", "-1");
        save.addClassNames("action", "primary");
        stop.addClassName("action");
        Div buttons = new Div(save, stop);
        buttons.addClassName("links");
        add(new H2(getTranslation("contact.title", name)), outcome, present, waiting, address, buttons);
        show();
    }

    private void show() {
        Optional<Contact> contact = own(notices.contacts(SignedIn.actor()));
        present.setText(contact.map(one -> getTranslation(
                        "contact.present", one.address(), getTranslation("contact.language." + one.language())))
                .orElse(getTranslation("contact.none")));
        stop.setVisible(contact.isPresent());
        waiting.removeAll();
        own(notices.offered(SignedIn.actor())).ifPresent(this::askForCode);
    }

    private Optional<Contact> own(List<Contact> contacts) {
        return contacts.stream().filter(one -> one.channel().equals(channel)).findFirst();
    }

    private void askForCode(Contact offered) {
        Field code = Field.line(
                "code-" + channel,
                getTranslation("contact.code"),
                getTranslation("contact.code.hint", offered.address(), Notices.CODE_LIFE.toMinutes()));
        code.control().setAttribute("inputmode", "numeric").setAttribute("autocomplete", "one-time-code");
        NativeButton confirm = new NativeButton(
                getTranslation("contact.confirm"),
                click -> act("contact.saved", () -> notices.confirm(SignedIn.actor(), channel, code.value())));
        confirm.addClassNames("action", "primary");
        waiting.add(code, confirm);
    }

    private void save() {
        String language = getLocale().getLanguage().equals("en") ? "en" : "zh-CN";
        act("contact.offered", () -> notices.offer(SignedIn.actor(), new Contact(channel, address.value(), language)));
    }

    private void stop() {
        act("contact.stopped", () -> notices.stopSending(SignedIn.actor(), channel));
    }

    private void act(String done, Runnable act) {
        outcome.removeAll();
        try {
            act.run();
            address.clear();
            outcome.add(new Notice(Notice.Kind.DONE, getTranslation(done), ""));
            show();
        } catch (EngineException.InvalidInput unfit) {
            String problems = String.join(" ", refusals.problems(unfit, getLocale()));
            outcome.add(new Notice(Notice.Kind.PROBLEM, getTranslation("contact.refused"), problems));
        } catch (EngineException refusal) {
            outcome.add(refusals.notice(refusal, getLocale()));
        }
        outcome.getElement().callJsFunction("focus"); // the focused button may have been removed
    }
}
