package org.chancery.features.access.console;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.DisclosurePanel;
import org.chancery.console.shell.FeedbackArea;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.SimpleForm;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.features.access.ConsentService.Purpose;
import org.chancery.features.access.VaultService;
import org.chancery.features.access.VaultService.Request;
import org.chancery.features.access.VaultService.SharedItem;

/** Lets staff set up their department's key, and open what people share with it. */
@Route(SharedVaultView.ROUTE)
@RolesAllowed({"CLERK", "SUPERVISOR"})
public class SharedVaultView extends AbstractConsoleView {

    static final String ROUTE = "shared-vaults";

    private final transient AccessScreenContext context;
    private final transient VaultService vaults;
    private final FeedbackArea feedback = new FeedbackArea();
    private final Div content = new Div();

    SharedVaultView(AccessScreenContext context) {
        super("vault.staff.title");
        this.context = context;
        vaults = context.vaults();
        add(new H1(t("vault.staff.title")), Widgets.lead(t("vault.staff.lead")), feedback, content);
        show();
    }

    private void show() {
        Actor user = CurrentUser.actor();
        List<Purpose> purposes = context.consents().listPurposes(user).stream()
                .filter(Purpose::vault)
                .toList();
        content.removeAll();
        if (purposes.isEmpty()) {
            content.add(Widgets.emptyState(t("vault.no-purpose")));
            return;
        }
        Optional<String> key = vaults.findDepartmentKey(user, user.organisation());
        VaultPanel panel = new VaultPanel(context, "vault.staff", key);
        content.add(panel);
        if (key.isEmpty()) {
            panel.add(new H2(t("vault.staff.create.title")), panel.createSetupForm(this::register));
            return;
        }
        FeedbackArea result = new FeedbackArea();
        panel.addProtected(result, createRequestForm(panel, purposes, result));
        panel.add(
                new H2(t("vault.staff.key")),
                new Paragraph(t("vault.staff.fingerprint", VaultPanel.fingerprint(key.get()))));
        if (user.hasRole(Actor.Role.SUPERVISOR)) {
            panel.add(new DisclosurePanel(
                    "vault-replace",
                    t("vault.staff.replace"),
                    new Paragraph(t("vault.staff.replace.text")),
                    panel.createSetupForm(this::register)));
        }
    }

    private void register(String publicKey) {
        feedback.report(context.errors(), () -> {
            vaults.registerDepartmentKey(CurrentUser.actor(), publicKey);
            show();
            feedback.show(MessageBanner.done(t("vault.staff.created"), t("vault.staff.created.text")));
        });
    }

    private SimpleForm createRequestForm(VaultPanel panel, List<Purpose> purposes, FeedbackArea result) {
        SimpleForm form = new SimpleForm(context.errors());
        LabelledField identifier = form.addField(
                "userCode", LabelledField.textInput("key", t("vault.staff.identifier"), t("requests.key.hint")));
        PurposeChooser chooser = new PurposeChooser(context, purposes, form, "requests");
        return form.onSubmit(t("vault.staff.open"), () -> {
            feedback.removeAll();
            result.removeAll();
            Purpose purpose = chooser.purpose();
            Request request = new Request(purpose.register(), purpose.name(), identifier.value(), chooser.fields());
            VaultService.Answer answer = vaults.request(CurrentUser.actor(), request);
            result.show(MessageBanner.note(
                    t(answer.refused().size() == request.sections().size() ? "requests.refused" : "requests.answer"),
                    t("requests.recorded"),
                    purpose.fields().stream()
                            .filter(request.sections()::contains)
                            .map(section -> describe(panel, request, answer, section, chooser.formatter(purpose)))
                            .toArray(Component[]::new)));
        });
    }

    private Div describe(
            VaultPanel panel, Request request, VaultService.Answer answer, String section, AccessFormatter formatter) {
        Div view = Widgets.box("vault-section", new H2(formatter.field(section)));
        List<SharedItem> items = answer.items().stream()
                .filter(shared -> shared.item().envelope().section().equals(section))
                .toList();
        if (answer.refused().containsKey(section)) {
            view.add(new Paragraph(t(
                    "requests.refused.field", formatter.reason(answer.refused().get(section)))));
        } else if (items.isEmpty()) {
            view.add(new Paragraph(t("vault.staff.nothing")));
        }
        Request ofSection = new Request(request.register(), request.purpose(), request.identifier(), Set.of(section));
        items.forEach(shared -> view.add(panel.createItem(
                shared.ownerKey(),
                request.identifier(),
                shared.item(),
                () -> vaults.requestFile(
                        CurrentUser.actor(), ofSection, shared.item().envelope().id()))));
        return view;
    }
}
