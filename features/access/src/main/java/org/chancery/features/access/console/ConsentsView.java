package org.chancery.features.access.console;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.FeedbackArea;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.SimpleForm;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.features.access.ConsentService.Consent;
import org.chancery.features.access.ConsentService.Purpose;
import org.chancery.features.access.TrackerService;

/** Lists a person's consents, and lets them give and withdraw one. */
@Route(ConsentsView.ROUTE)
@RolesAllowed("APPLICANT")
public class ConsentsView extends AbstractConsoleView {

    static final String ROUTE = "my-consents";

    private static final List<String> DAYS = List.of("1", "30", "365");

    private final transient AccessScreenContext context;
    private final FeedbackArea feedback = new FeedbackArea();
    private final Div active = new Div();
    private final Div giving = new Div();

    ConsentsView(AccessScreenContext context) {
        super("consents.title");
        this.context = context;
        add(new H1(t("consents.title")), Widgets.lead(t("consents.lead")), feedback, active, giving);
        add(
                new H2(t("consents.other")),
                new Paragraph(t("consents.other.text")),
                new Paragraph(new Anchor(TrackerView.ROUTE, t("tracker.title"))));
        show();
    }

    private void show() {
        Actor user = CurrentUser.actor();
        active.removeAll();
        giving.removeAll();
        if (context.tracker().listLogs(user).stream().noneMatch(TrackerService.Log::byIdentifier)) {
            active.add(Widgets.emptyState(t("consents.unverified")));
            return;
        }
        List<Consent> consents = context.consents().list(user);
        if (consents.isEmpty()) {
            active.add(Widgets.emptyState(t("consents.empty")));
        }
        consents.forEach(consent -> active.add(toCard(consent)));
        List<Purpose> purposes = context.consents().listPurposes(user).stream()
                .filter(purpose -> purpose.needsConsent() && !purpose.vault())
                .toList();
        if (!purposes.isEmpty()) {
            giving.add(new H2(t("consents.give")), createForm(purposes));
        }
    }

    private Section toCard(Consent consent) {
        AccessFormatter formatter = context.formatter(List.of(consent.definitionId()), getLocale());
        H2 heading = new H2(formatter.department(consent.department()));
        heading.setId("consent-" + consent.id());
        KeyValueList facts = new KeyValueList()
                .addItem(t("tracker.what"), formatter.fields(consent.fields()))
                .addItem(t("consents.register"), formatter.register(consent.register()))
                .addItem(t("tracker.why"), formatter.purpose(consent.purpose()))
                .addItem(t("consents.until"), context.time().dateTime(consent.until(), getLocale()));
        ActionButton withdraw = new ActionButton(
                t("consents.withdraw"),
                () -> feedback.report(context.errors(), () -> {
                    context.consents().withdraw(CurrentUser.actor(), consent.id());
                    done("consents.withdrawn");
                }));
        withdraw.getElement().setAttribute("aria-describedby", "consent-" + consent.id());
        return Widgets.styled(new Section(heading, facts, withdraw), "access-card");
    }

    private SimpleForm createForm(List<Purpose> purposes) {
        SimpleForm form = new SimpleForm(context.errors());
        PurposeChooser chooser = new PurposeChooser(context, purposes, form, "consents");
        LabelledField days = addDays(form);
        return form.onSubmit(t("consents.submit"), () -> {
            Purpose purpose = chooser.purpose();
            context.consents()
                    .give(
                            CurrentUser.actor(),
                            purpose.register(),
                            purpose.name(),
                            purpose.department(),
                            chooser.fields(),
                            parseDays(days));
            done("consents.given");
        });
    }

    static LabelledField addDays(SimpleForm form) {
        return form.addField(
                "days",
                LabelledField.select(
                        "days",
                        form.getTranslation("consents.days"),
                        form.getTranslation("consents.choose"),
                        DAYS,
                        count -> form.getTranslation("consents.days." + count)));
    }

    /** Returns zero, which the engine refuses, if nothing is chosen. */
    static int parseDays(LabelledField days) {
        return DAYS.contains(days.value()) ? Integer.parseInt(days.value()) : 0;
    }

    private void done(String key) {
        show();
        feedback.show(MessageBanner.done(t(key), t(key + ".text")));
    }
}
