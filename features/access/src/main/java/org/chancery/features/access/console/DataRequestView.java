package org.chancery.features.access.console;

import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.Set;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.FeedbackArea;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.SimpleForm;
import org.chancery.console.shell.Widgets;
import org.chancery.features.access.ConsentService.Purpose;
import org.chancery.features.registers.RegisterService;

/** Lets a clerk ask another department's register for an entry. The key never appears in the URL. */
@Route(DataRequestView.ROUTE)
@RolesAllowed({"CLERK", "SUPERVISOR"})
public class DataRequestView extends AbstractConsoleView {

    static final String ROUTE = "data-requests";

    DataRequestView(AccessScreenContext context) {
        super("requests.title");
        add(new H1(t("requests.title")), Widgets.lead(t("requests.lead")));
        List<Purpose> purposes = context.consents().listPurposes(CurrentUser.actor()).stream()
                .filter(purpose -> !purpose.vault())
                .toList();
        if (purposes.isEmpty()) {
            add(Widgets.emptyState(t("requests.empty")));
            return;
        }
        FeedbackArea result = new FeedbackArea();
        SimpleForm form = new SimpleForm(context.errors());
        LabelledField key = form.addField(
                "key",
                LabelledField.textInput("key", t("requests.key"), t("requests.key.hint"))
                        .with("autocomplete", "off"));
        PurposeChooser chooser = new PurposeChooser(context, purposes, form, "requests");
        LabelledField justification = form.addField(
                "justification",
                LabelledField.textArea("justification", t("requests.justification"), t("requests.justification.hint")));
        form.onSubmit(t("requests.submit"), () -> {
            result.removeAll();
            Purpose purpose = chooser.purpose();
            Set<String> fields = chooser.fields();
            RegisterService.Answer answer = context.registers()
                    .request(
                            CurrentUser.actor(),
                            purpose.register(),
                            key.value(),
                            fields,
                            purpose.name(),
                            justification.value().strip());
            justification.clear(); // or the next person's read would be an emergency too
            result.show(describe(
                    answer, purpose.fields().stream().filter(fields::contains).toList(), chooser.formatter(purpose)));
        });
        add(result, form);
    }

    private MessageBanner describe(RegisterService.Answer answer, List<String> fields, AccessFormatter formatter) {
        boolean allRefused = answer.refused().size() == fields.size();
        if (!answer.found() && !allRefused) {
            return MessageBanner.note(t("requests.absent"), t("requests.recorded"));
        }
        KeyValueList values = new KeyValueList();
        for (String field : fields) {
            Span value = new Span(
                    answer.refused().containsKey(field)
                            ? t(
                                    "requests.refused.field",
                                    formatter.reason(answer.refused().get(field)))
                            : answer.values().containsKey(field)
                                    ? formatter.value(field, answer.values().get(field))
                                    : t("requests.no-value"));
            if (answer.values().containsKey(field)) {
                value.getElement().setAttribute("translate", "no");
            }
            values.addItem(formatter.field(field), value);
        }
        return MessageBanner.note(
                t(allRefused ? "requests.refused" : "requests.answer"), t("requests.recorded"), values);
    }
}
