package org.chancery.console.users;

import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.FeedbackArea;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.SimpleForm;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.node.Engine;

/** Lets a clerk record that they have seen a citizen's identity document. */
@Route("identity-check")
@RolesAllowed("CLERK")
public class IdentityCheckView extends AbstractConsoleView {

    public IdentityCheckView(Engine engine, ErrorMessages errors) {
        super("identity.title");
        FeedbackArea feedback = new FeedbackArea();
        SimpleForm form = new SimpleForm(errors);
        LabelledField username =
                form.addField("username", LabelledField.textInput("username", t("users.username"), ""));
        LabelledField identifier =
                form.addField("identifier", LabelledField.textInput("identifier", t("identity.identifier"), ""));
        add(
                new H1(t("identity.title")),
                Widgets.lead(t("identity.text")),
                feedback,
                form.onSubmit(t("identity.submit"), () -> {
                    feedback.removeAll();
                    engine.accounts().verifyIdentity(CurrentUser.actor(), username.value(), identifier.value());
                    feedback.show(MessageBanner.done(t("identity.done", username.value()), ""));
                    username.clear();
                    identifier.clear();
                }));
    }
}
