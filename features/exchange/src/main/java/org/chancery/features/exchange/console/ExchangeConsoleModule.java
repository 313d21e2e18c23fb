package org.chancery.features.exchange.console;

import java.util.List;
import java.util.Set;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.console.shell.NavigationItem;
import org.chancery.console.web.FeatureApi;
import org.chancery.engine.api.Actor.Role;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Adds the catalogue and the register of endpoints to the menu. */
@Configuration(proxyBeanMethods = false)
record ExchangeConsoleModule() implements ConsoleModule {

    /** An endpoint's account is a worker's. */
    @Bean
    FeatureApi exchangeApi() {
        return new FeatureApi(
                "/api/exchange", List.of(), List.of(), List.of("/api/exchange/offers/**", "/api/exchange/records"));
    }

    @Override
    public List<NavigationItem> navigationItems() {
        return List.of(
                new NavigationItem(
                        "catalogue.title",
                        DataCatalogueView.ROUTE,
                        NavigationItem.Group.PROCESSES,
                        "search",
                        Set.of(Role.ANALYST, Role.SUPERVISOR, Role.AUDITOR, Role.DATA_OFFICER, Role.ADMINISTRATOR)),
                new NavigationItem(
                        "endpoints.title",
                        EndpointsView.ROUTE,
                        NavigationItem.Group.TRUST,
                        "key",
                        Set.of(Role.ADMINISTRATOR, Role.AUDITOR)));
    }
}
