package org.chancery.features.registers.documents;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.UnorderedList;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Predicate;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.PortalPaths;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.account.MandateService;
import org.chancery.engine.api.account.Principal;
import org.chancery.engine.api.model.ModelService;
import org.chancery.features.registers.HoldingService;
import org.chancery.features.registers.HoldingService.Holding;
import org.chancery.features.registers.lookup.HoldingFormatter;

/** Shows what the user holds and then what their principals hold, each with the services that apply to it. */
class HoldingList extends Div {

    private final transient IssuedDocumentsConsoleModule module;
    private final transient List<ModelService.Service> services;

    HoldingList(IssuedDocumentsConsoleModule module, Actor user) {
        this.module = module;
        this.services = module.engine().models().services();
        HoldingService holdings = module.engine().service(HoldingService.class);
        addAll(holdings.list(user, user.personId()), PortalPaths.SELF, "");
        for (Principal principal : module.engine().service(MandateService.class).listPrincipals(user)) {
            addAll(holdings.list(user, principal.id()), principal.id(), principal.name(getLocale()));
        }
    }

    /** @param holderName empty for the user */
    private void addAll(List<Holding> holdings, String applicant, String holderName) {
        String register = "";
        for (Holding holding : holdings) {
            HoldingFormatter words = new HoldingFormatter(
                    holding, module.texts().get(holding.definitionId(), getLocale()), module.messages(), getLocale());
            if (!holding.register().equals(register)) {
                register = holding.register();
                add(new H2(
                        holderName.isEmpty()
                                ? words.heading()
                                : getTranslation("list.member", holderName, words.heading())));
            }
            KeyValueList facts = new KeyValueList();
            words.facts().forEach(facts::addItem);
            add(Widgets.box("summary-card", new H3(words.title()), facts, actions(holding, applicant)));
        }
    }

    private UnorderedList actions(Holding holding, String applicant) {
        UnorderedList actions = new UnorderedList();
        String entry = "&register=" + HoldingService.LOOKUP + holding.register() + "&key="
                + URLEncoder.encode(holding.key(), StandardCharsets.UTF_8);
        addLinks(actions, service -> holding.services().contains(service.key()), applicant, entry);
        if (holding.company() && applicant.equals(PortalPaths.SELF)) {
            addLinks(
                    actions, service -> service.applicants().allowsCompanies(), Principal.companyId(holding.key()), "");
            actions.add(new ListItem(new Anchor(PortalPaths.MANDATES, getTranslation("holdings.authorise"))));
        }
        actions.setVisible(actions.getComponentCount() > 0);
        return actions;
    }

    private void addLinks(UnorderedList list, Predicate<ModelService.Service> filter, String applicant, String query) {
        services.stream()
                .filter(filter)
                .forEach(service -> list.add(new ListItem(new Anchor(
                        PortalPaths.applyAs(service.key(), applicant) + query,
                        ModelTextCache.localize(service.titles(), getLocale())))));
    }
}
