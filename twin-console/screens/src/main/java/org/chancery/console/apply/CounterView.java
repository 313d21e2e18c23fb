package org.chancery.console.apply;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.QueryParameters;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.invitations.InvitationService;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.DisclosurePanel;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.HtmlSelect;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.SimpleForm;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.model.ModelService;
import org.chancery.engine.api.node.Engine;

/** Lets counter staff choose a service and identify the applicant, and then opens the ordinary application form. */
@Route(CounterView.PATH)
@RolesAllowed("CLERK")
public class CounterView extends AbstractConsoleView implements BeforeEnterObserver {

    static final String PATH = "counter";

    /** The query parameter that preselects a service. */
    static final String SERVICE = "service";

    private final LabelledField service;

    public CounterView(Engine engine, ErrorMessages errors, InvitationService invitations) {
        super("counter.title");
        Map<String, String> titles = HtmlSelect.sortByLabel(
                engine.models().services().stream()
                        .filter(offered -> offered.applicants().allowsPeople())
                        .collect(Collectors.toMap(
                                ModelService.Service::key,
                                offered -> ModelTextCache.localize(offered.titles(), getLocale()))),
                getLocale());
        SimpleForm form = new SimpleForm(errors);
        service = form.addField(
                SERVICE,
                LabelledField.select(
                        SERVICE,
                        t("counter.service"),
                        t("counter.service.choose"),
                        List.copyOf(titles.keySet()),
                        titles::get));
        LabelledField username = form.addField(
                "username", LabelledField.textInput("username", t("counter.username"), t("counter.username.hint")));
        LabelledField name =
                form.addField("name", LabelledField.textInput("name", t("counter.name"), t("counter.name.hint")));
        form.onSubmit(t("counter.continue"), () -> {
            if (!titles.containsKey(service.value())) {
                throw new EngineException.InvalidInput(SERVICE, "case.counter-no-service", Map.of());
            }
            String applicant = engine.accounts().identifyCitizen(CurrentUser.actor(), username.value(), name.value());
            ApplicationSubmitter.rememberIdentified(applicant);
            UI.getCurrent()
                    .navigate(
                            ApplicationFormView.class,
                            service.value(),
                            QueryParameters.of(ApplicationSubmitter.APPLICANT, applicant));
        });
        add(new H1(t("counter.title")), Widgets.lead(t("counter.text")), form);
        add(new DisclosurePanel(
                "no-account",
                t("counter.no-account"),
                new Paragraph(t("counter.no-account.text", invitations.baseUrl() + "/register"))));
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        CurrentUser.actor().requireCounter();
        event.getLocation().getQueryParameters().getSingleParameter(SERVICE).ifPresent(service::setValue);
    }
}
