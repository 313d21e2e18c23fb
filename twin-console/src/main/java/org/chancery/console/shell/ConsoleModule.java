package org.chancery.console.shell;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.HasElement;
import java.util.List;
import org.chancery.engine.CaseService;

/**
 * Adds a feature's links and panels to the console. Implement it as a Spring bean below {@code org.chancery.features},
 * where Vaadin also finds the feature's routes. Methods that create components run in the user's session.
 */
public interface ConsoleModule {

    /** Returns menu items, which follow the console's own in their group. */
    default List<NavigationItem> navigationItems() {
        return List.of();
    }

    /** Returns the links to public pages that the sign-in page shows. */
    default List<PublicLink> publicLinks() {
        return List.of();
    }

    /** Creates the panels that a case page shows above its diagram. */
    default List<CasePanel> casePanels() {
        return List.of();
    }

    /** Creates the panels that are shown beside a task of this case. */
    default List<Component> taskPanels(String caseNumber) {
        return List.of();
    }

    /** @param key the message key of the link's text */
    record PublicLink(String key, String path) {}

    /** A component of the case page. It hides itself if it has nothing to show. */
    interface CasePanel extends HasElement {

        /**
         * Called on every change in the system, so it must redraw only what has changed.
         *
         * @param current false if the page shows a past state of the case
         */
        void show(CaseService.Summary summary, boolean current);
    }
}
