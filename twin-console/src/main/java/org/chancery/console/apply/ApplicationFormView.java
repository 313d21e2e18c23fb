package org.chancery.console.apply;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.router.BeforeEvent;
import com.vaadin.flow.router.HasUrlParameter;
import com.vaadin.flow.router.NotFoundException;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.util.Map;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.form.FormPanel;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.PortalPaths;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.Engine;
import org.chancery.engine.ModelService;

/**
 * The application form of a service. Submission is idempotent across double clicks, lost responses and pages restored
 * by another node.
 */
@Route("apply/form")
@RolesAllowed("APPLICANT")
public class ApplicationFormView extends AbstractConsoleView implements HasUrlParameter<String> {

    private final transient Engine engine;
    private final transient ModelTextCache texts;
    private final transient ErrorMessages errors;
    private FormPanel form;

    public ApplicationFormView(Engine engine, ModelTextCache texts, ErrorMessages errors) {
        super("apply.title");
        this.engine = engine;
        this.texts = texts;
        this.errors = errors;
    }

    @Override
    public void setParameter(BeforeEvent event, String key) {
        ModelService.Service service = engine.models().services().stream()
                .filter(offered -> offered.key().equals(key))
                .findFirst()
                .orElseThrow(NotFoundException::new);
        String title = ModelTextCache.localize(service.titles(), getLocale());
        setPageTitle(title);
        removeAll();
        Anchor back = Widgets.styled(PortalPaths.link(PortalPaths.HOME + "/" + key, t("apply.back")), "back");
        add(back, new H1(title), Widgets.hint(t("apply.lead")));
        form = new FormPanel(
                        errors,
                        engine.models().form(service.definitionId(), service.startForm()),
                        Map.of(),
                        texts.get(service.definitionId(), getLocale()),
                        t("apply.send"),
                        values -> submit(service, values))
                .markIdempotent(); // every submission carries the same idempotency key
        add(form);
    }

    private void submit(ModelService.Service service, Map<String, Object> values) {
        String number = engine.cases().start(CurrentUser.actor(), service.key(), values, form.idempotencyKey());
        UI.getCurrent().navigate(ApplicationConfirmationView.class, number);
    }
}
