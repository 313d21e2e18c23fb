package org.chancery.console.apply;

import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.UnorderedList;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.router.RouterLink;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.Engine;
import org.chancery.engine.ModelService;

/** Lists the services that an applicant can apply for. */
@Route("apply")
@RolesAllowed("APPLICANT")
public class ServiceCatalogueView extends AbstractConsoleView {

    public ServiceCatalogueView(Engine engine) {
        super("services.title");
        add(new H1(t("services.title")), Widgets.lead(t("services.lead")));
        List<ModelService.Service> services = engine.models().services();
        if (services.isEmpty()) {
            add(new Paragraph(t("services.none")));
            return;
        }
        UnorderedList list = Widgets.styled(new UnorderedList(), "services");
        services.forEach(service -> list.add(item(service)));
        add(list);
    }

    private ListItem item(ModelService.Service service) {
        RouterLink link = new RouterLink(
                ModelTextCache.localize(service.titles(), getLocale()), ApplicationFormView.class, service.key());
        return new ListItem(new H2(link), new Paragraph(ModelTextCache.localize(service.summaries(), getLocale())));
    }
}
