package org.chancery.features.ratings;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.H3;
import java.util.List;
import java.util.Set;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.NavigationItem;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.Engine;
import org.chancery.processes.ServiceBundleProvider;
import org.chancery.processes.ShippedPacks;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Connects ratings to the application: links, panels and the follow-up service. */
@Configuration(proxyBeanMethods = false)
record RatingsConsoleModule(Engine engine, ErrorMessages errors, ModelTextCache texts, DateTimeFormats time)
        implements ConsoleModule {

    /** Static, because the engine needs it before this module can be created. */
    @Bean
    static ServiceBundleProvider ratingFollowUpService() {
        return clock -> ShippedPacks.bundlesFor("ratings", clock);
    }

    @Override
    public List<NavigationItem> navigationItems() {
        return List.of(new NavigationItem(
                "nav.ratings",
                RatingsController.PATH,
                NavigationItem.Group.TRUST,
                "star",
                Set.of(Actor.Role.values())));
    }

    @Override
    public List<String> stylesheets() {
        return List.of("ratings.css");
    }

    @Override
    public List<CasePanel> casePanels() {
        return List.of(new ApplicantRatingPanel(engine, errors), new RatedCasePanel(engine, texts, time, H2::new));
    }

    @Override
    public List<Component> taskPanels(String caseNumber) {
        RatedCasePanel rated = new RatedCasePanel(engine, texts, time, H3::new);
        rated.show(caseNumber);
        return List.of(rated);
    }
}
