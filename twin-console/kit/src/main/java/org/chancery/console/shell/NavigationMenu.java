package org.chancery.console.shell;

import static org.chancery.engine.api.Actor.Role.ADMINISTRATOR;
import static org.chancery.engine.api.Actor.Role.ANALYST;
import static org.chancery.engine.api.Actor.Role.APPLICANT;
import static org.chancery.engine.api.Actor.Role.AUDITOR;
import static org.chancery.engine.api.Actor.Role.CITY_OPERATOR;
import static org.chancery.engine.api.Actor.Role.CLERK;
import static org.chancery.engine.api.Actor.Role.DATA_OFFICER;
import static org.chancery.engine.api.Actor.Role.PROCESS_OPERATOR;
import static org.chancery.engine.api.Actor.Role.SUPERVISOR;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Nav;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.UnorderedList;
import com.vaadin.flow.router.AfterNavigationEvent;
import com.vaadin.flow.router.AfterNavigationObserver;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.chancery.console.shell.NavigationItem.Group;
import org.chancery.engine.api.Actor.Role;

/** The grouped menu of pages for the user's roles. It is not access control: each view checks its own roles. */
class NavigationMenu extends Nav implements AfterNavigationObserver {

    /** One item per page. If two items share a path, the first that matches the user applies. */
    static final List<NavigationItem> ITEMS = List.of(
            item("overview.title", "overview", Group.WORK, "chart", ADMINISTRATOR),
            item("nav.apply", PortalPaths.HOME, Group.WORK, "apply", APPLICANT),
            item("nav.mine", "cases", Group.WORK, "case", APPLICANT),
            item("nav.inbox", "inbox", Group.WORK, "inbox", CLERK, SUPERVISOR),
            item("nav.asked", "inbox", Group.WORK, "inbox", APPLICANT),
            item("nav.cases", "cases", Group.WORK, "case", CLERK, SUPERVISOR, PROCESS_OPERATOR),
            item("nav.cases", "cases", Group.WORK, "case", AUDITOR, DATA_OFFICER, ADMINISTRATOR),
            item("nav.mentions", "mentions", Group.WORK, "comment", CLERK),
            item("nav.erasures", "erasures", Group.WORK, "erase", DATA_OFFICER),
            item("nav.substitutions", "substitutions", Group.PERSONAL, "move", CLERK, SUPERVISOR, ADMINISTRATOR),
            item("nav.organisation", "organisation", Group.SUPERVISION, "people", SUPERVISOR, AUDITOR, ADMINISTRATOR),
            item("users.title", "users", Group.SUPERVISION, "key", ADMINISTRATOR),
            item("nav.deadlines", "deadlines", Group.SUPERVISION, "clock", SUPERVISOR),
            item("incidents.title", "incidents", Group.PROCESSES, "repair", PROCESS_OPERATOR, ADMINISTRATOR),
            item("versions.title", "versions", Group.PROCESSES, "move", PROCESS_OPERATOR, ADMINISTRATOR),
            item("batches.title", "batches", Group.PROCESSES, "list", PROCESS_OPERATOR, AUDITOR, ADMINISTRATOR),
            item("workbench.title", "workbench", Group.PROCESSES, "pencil", ANALYST, AUDITOR, ADMINISTRATOR),
            item("nav.models", "models", Group.PROCESSES, "diagram", ANALYST, ADMINISTRATOR),
            item("in-force.title", "in-force", Group.PROCESSES, "clock", ANALYST, AUDITOR, ADMINISTRATOR),
            item("nav.ledger", "ledger", Group.TRUST, "ledger", Role.values()),
            item("nav.audit", "audit", Group.TRUST, "shield", AUDITOR, ADMINISTRATOR),
            item("nav.logins", "sign-ins", Group.TRUST, "list", AUDITOR, ADMINISTRATOR),
            item("nav.nodes", "nodes", Group.TRUST, "nodes", AUDITOR, ADMINISTRATOR),
            item("nav.shards", "shards", Group.TRUST, "layers", ADMINISTRATOR),
            item("nav.account", "account", Group.PERSONAL, "key", Role.values()),
            item("nav.verify", "verify", Group.TRUST, "receipt", Role.values()));

    /** The default start page for each role. The first entry that matches one of the user's roles applies. */
    static final List<Map.Entry<Role, String>> HOMES = List.of(
            Map.entry(APPLICANT, "cases"),
            Map.entry(CITY_OPERATOR, "ledger"),
            Map.entry(SUPERVISOR, "deadlines"),
            Map.entry(CLERK, "inbox"),
            Map.entry(PROCESS_OPERATOR, "incidents"),
            Map.entry(ANALYST, "workbench"),
            Map.entry(DATA_OFFICER, "erasures"),
            Map.entry(AUDITOR, "audit"),
            Map.entry(ADMINISTRATOR, "overview"));

    /** The pages in the menu of a user who is only an applicant. {@link MoreView} lists their other pages. */
    private static final List<String> CITIZEN_PATHS =
            List.of("cases", PortalPaths.HOME, "notifications", "my-documents", "account");

    private static final NavigationItem MORE = item("nav.more", MoreView.PATH, Group.WORK, "list", APPLICANT);

    private static final int MAX_SHORTCUTS = 9;

    private final LinkedHashMap<String, Anchor> links = new LinkedHashMap<>();

    NavigationMenu(Set<Role> roles, List<ConsoleModule> modules) {
        addClassNames("navigation", "dense");
        setAriaLabel(getTranslation("nav.label"));
        if (isCitizen(roles)) {
            UnorderedList list = new UnorderedList();
            citizenItems(modules).forEach(item -> list.add(new ListItem(link(item))));
            add(list);
        } else {
            addGroups(itemsFor(roles, modules));
        }
        links.forEach((path, link) ->
                modules.forEach(module -> module.navigationBadge(path).ifPresent(link::add)));
    }

    private static boolean isCitizen(Set<Role> roles) {
        return roles.equals(Set.of(APPLICANT));
    }

    static List<NavigationItem> citizenItems(List<ConsoleModule> modules) {
        List<NavigationItem> all = itemsFor(Set.of(APPLICANT), modules);
        return Stream.concat(
                        CITIZEN_PATHS.stream()
                                .flatMap(path ->
                                        all.stream().filter(item -> item.path().equals(path))),
                        Stream.of(MORE))
                .toList();
    }

    private void addGroups(List<NavigationItem> shown) {
        shown.stream().map(NavigationItem::group).distinct().forEach(group -> {
            Paragraph name = new Paragraph(getTranslation("nav.group." + group));
            name.setId("nav-" + group);
            UnorderedList list = new UnorderedList();
            list.getElement().setAttribute("aria-labelledby", "nav-" + group);
            shown.stream().filter(item -> item.group() == group).forEach(item -> list.add(new ListItem(link(item))));
            add(name, list);
        });
    }

    private static NavigationItem item(String key, String path, Group group, String icon, Role... roles) {
        return new NavigationItem(key, path, group, icon, Set.of(roles));
    }

    static List<NavigationItem> itemsFor(Set<Role> roles, List<ConsoleModule> modules) {
        Map<String, NavigationItem> byPath = new LinkedHashMap<>();
        Stream.concat(ITEMS.stream(), modules.stream().flatMap(module -> module.navigationItems().stream()))
                .filter(item -> !Collections.disjoint(item.roles(), roles))
                .forEach(item -> byPath.putIfAbsent(item.path(), item));
        return byPath.values().stream()
                .sorted(Comparator.comparing(NavigationItem::group).thenComparing(NavigationItem::order))
                .toList();
    }

    static String homePath(Set<Role> roles, List<ConsoleModule> modules) {
        Map<Role, String> replaced = new EnumMap<>(Role.class);
        modules.forEach(module -> replaced.putAll(module.homePages()));
        return HOMES.stream()
                .filter(home -> roles.contains(home.getKey()))
                .map(home -> replaced.getOrDefault(home.getKey(), home.getValue()))
                .findFirst()
                .orElse("ledger");
    }

    private Anchor link(NavigationItem item) {
        Anchor link = PortalPaths.link(item.path(), getTranslation(item.key()));
        link.getElement().setAttribute("data-icon", item.icon());
        links.put(item.path(), link);
        if (links.size() <= MAX_SHORTCUTS) {
            link.getElement().setAttribute("aria-keyshortcuts", "Alt+Shift+" + links.size());
            link.setTitle("Alt+Shift+" + links.size());
        }
        return link;
    }

    /** Appends a component to a page's link, if the user's menu has that page. */
    NavigationMenu withBadge(String path, Supplier<Component> badge) {
        Optional.ofNullable(links.get(path)).ifPresent(link -> link.add(badge.get()));
        return this;
    }

    /** Highlights the current page, or its nearest ancestor. */
    @Override
    public void afterNavigation(AfterNavigationEvent event) {
        String currentPath = event.getLocation().getPath() + "/";
        links.values().forEach(link -> link.getElement().removeAttribute("aria-current"));
        Optional<String> nearest = links.keySet().stream()
                .filter(path -> currentPath.startsWith(path + "/"))
                .max(Comparator.comparing(String::length));
        nearest.ifPresent(path -> links.get(path).getElement().setAttribute("aria-current", "page"));
    }
}
