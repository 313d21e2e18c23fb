package org.chancery.console.shell;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.HasElement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.model.ModelFiles;

/**
 * Adds a feature's links and panels to the console. Implement it as a Spring bean below {@code org.chancery.features},
 * where Vaadin also finds the feature's routes. Methods that create components run in the user's session.
 */
public interface ConsoleModule {

    /** Returns menu items. */
    default List<NavigationItem> navigationItems() {
        return List.of();
    }

    /** Returns the paths of start pages, which replace the console's own for these roles. */
    default Map<Actor.Role, String> homePages() {
        return Map.of();
    }

    /** Creates the badge of the menu item with this path, if it has one. */
    default Optional<Component> navigationBadge(String path) {
        return Optional.empty();
    }

    /** Creates the components that this user sees in the header of every page. */
    default List<Component> headerItems(Actor user) {
        return List.of();
    }

    /** Creates the components that the user sees above the content of every page. */
    default List<Component> banners() {
        return List.of();
    }

    /** Creates the panels that a visitor sees above the login form. */
    default List<Component> loginPanels() {
        return List.of();
    }

    /** Returns the names of files in {@code META-INF/resources/console}, which load after the console's own. */
    default List<String> stylesheets() {
        return List.of();
    }

    /** Creates the panels that an applicant sees on their start page, above the list of their cases. */
    default List<Component> applicantPanels() {
        return List.of();
    }

    /** Creates the panels that a case page shows. */
    default List<CasePanel> casePanels() {
        return List.of();
    }

    /** Creates the panels that are shown below the summary of a task of this case. */
    default List<Component> taskPanels(String caseNumber) {
        return List.of();
    }

    /** Creates the panels that the workbench shows below the backtest of a draft's cases. */
    default List<Component> backtestPanels(ModelFiles draft, Map<String, String> draftTexts) {
        return List.of();
    }

    /** A component of the case page. It hides itself if it has nothing to show. */
    interface CasePanel extends HasElement {

        /**
         * Called on every change in the system, so it must redraw only what has changed.
         *
         * @param current false if the page shows a past state of the case
         */
        void show(CaseService.Summary summary, boolean current);

        /** Returns whether it now asks the applicant to act, so that the page does not say that nothing is needed. */
        default boolean asksForAction() {
            return false;
        }

        default Placement placement() {
            return Placement.BODY;
        }
    }

    /** The places for a {@link CasePanel}, from top to bottom. */
    enum Placement {
        /** What the case has produced, with its outcome. */
        OUTCOME,
        /** What the user needs to do, above the progress. */
        ACTIONS,
        /** Below the progress. */
        BODY,
        /** In the tab with the proofs. */
        PROOF
    }
}
