package org.chancery.features.exchange.console;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.exchange.OfferService;
import org.chancery.features.exchange.OfferService.CatalogueItem;

/** Shows staff who offers which data, and which data the services get from other systems. */
@Route(DataCatalogueView.ROUTE)
@RolesAllowed({"CLERK", "ANALYST", "SUPERVISOR", "AUDITOR", "DATA_OFFICER", "ADMINISTRATOR"})
public class DataCatalogueView extends AbstractConsoleView {

    static final String ROUTE = "data-catalogue";

    private final transient ModelTextCache models;

    DataCatalogueView(Engine engine, ModelTextCache models) {
        super("catalogue.title");
        this.models = models;
        addClassName("wide");
        Map<Boolean, List<CatalogueItem>> byUse =
                engine.service(OfferService.class).catalogue(CurrentUser.actor()).stream()
                        .collect(Collectors.partitioningBy(item -> item.kind().equals("connector")));
        add(new H1(t("catalogue.title")), Widgets.lead(t("catalogue.lead")));
        addSection("offers", byUse.get(false), "catalogue.callers", this::callers);
        addSection(
                "connectors",
                byUse.get(true),
                "catalogue.service",
                item -> texts(item).getOrDefault("title", ""));
    }

    private void addSection(
            String name, List<CatalogueItem> items, String lastColumn, Function<CatalogueItem, String> lastCell) {
        String title = "catalogue." + name;
        DataTable table =
                DataTable.translated(title, "catalogue.data", "catalogue.provider", "catalogue.fields", lastColumn);
        for (CatalogueItem item : items) {
            String textKey = (item.kind().equals("connector") ? "connector." : "offer.") + item.name();
            table.addRow(
                    new Div(
                            text(texts(item).getOrDefault(textKey, item.name())),
                            Widgets.muted(t("catalogue.kind." + item.kind(), item.name()))),
                    text(Widgets.departmentName(this, item.provider())),
                    text(fields(item)),
                    text(lastCell.apply(item)));
        }
        Section section =
                new Section(new H2(t(title)), items.isEmpty() ? Widgets.emptyState(t(title + ".none")) : table);
        section.setId(name);
        add(section);
    }

    private String fields(CatalogueItem item) {
        return item.fields().stream()
                .map(field -> {
                    String label = texts(item).getOrDefault("field." + field.key(), field.label());
                    return field.personal() ? t("catalogue.personal", label) : label;
                })
                .collect(Collectors.joining(t("catalogue.separator")));
    }

    private String callers(CatalogueItem item) {
        List<String> callers = new ArrayList<>();
        item.peers().forEach(peer -> callers.add(Widgets.departmentName(this, peer)));
        if (item.byGrant()) {
            callers.add(t("catalogue.by-grant"));
        }
        return callers.isEmpty() ? t("catalogue.nobody") : String.join(t("catalogue.separator"), callers);
    }

    private Map<String, String> texts(CatalogueItem item) {
        return models.get(item.definitionId(), getLocale());
    }
}
