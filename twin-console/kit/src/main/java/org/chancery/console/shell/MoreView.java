package org.chancery.console.shell;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.UnorderedList;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.Set;
import org.chancery.console.shell.NavigationItem.Group;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.module.EngineModules;

/** Lists the pages of a citizen that are not in their short menu. */
@Route(MoreView.PATH)
@RolesAllowed("APPLICANT")
public class MoreView extends AbstractConsoleView {

    static final String PATH = "more";

    public MoreView(List<ConsoleModule> listed) {
        super("nav.more");
        List<ConsoleModule> modules = EngineModules.withoutPending(listed);
        List<NavigationItem> inMenu = NavigationMenu.citizenItems(modules);
        List<NavigationItem> all = NavigationMenu.itemsFor(Set.of(Role.APPLICANT), modules);
        add(new H1(t("nav.more")));
        for (Group group : List.of(Group.WORK, Group.PERSONAL, Group.TRUST, Group.PROCESSES, Group.SUPERVISION)) {
            UnorderedList list = Widgets.styled(new UnorderedList(), "page-list");
            all.stream()
                    .filter(item -> item.group() == group && !inMenu.contains(item))
                    .forEach(item -> list.add(new ListItem(link(item))));
            if (list.getChildren().findAny().isPresent()) {
                add(new H2(t("nav.group." + group)), list);
            }
        }
    }

    private Anchor link(NavigationItem item) {
        Anchor link = PortalPaths.link(item.path(), t(item.key()));
        link.getElement().setAttribute("data-icon", item.icon());
        return link;
    }
}
