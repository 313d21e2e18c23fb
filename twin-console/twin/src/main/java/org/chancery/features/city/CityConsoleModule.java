package org.chancery.features.city;

import static org.chancery.engine.api.Actor.Role.ADMINISTRATOR;
import static org.chancery.engine.api.Actor.Role.ANALYST;
import static org.chancery.engine.api.Actor.Role.AUDITOR;
import static org.chancery.engine.api.Actor.Role.CITY_OPERATOR;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.H3;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.console.shell.NavigationItem;
import org.chancery.console.shell.NavigationItem.Group;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.console.web.FeatureApi;
import org.chancery.console.web.OpenEndpoints;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.city.api.CityServices;
import org.chancery.features.city.console.dashboard.CaseEvidenceController;
import org.chancery.features.city.console.dashboard.CaseEvidencePanel;
import org.chancery.features.city.console.dashboard.CityAttentionLink;
import org.chancery.features.city.console.importer.CityImportView;
import org.chancery.features.city.console.oncall.OnCallView;
import org.chancery.features.city.twin.HttpIngestService;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.MediaType;

/** Connects the city to the console, whether or not the twin is enabled. */
@Configuration(proxyBeanMethods = false)
record CityConsoleModule(
        Engine engine, CityProperties settings, CaseEvidenceController evidence, Clock clock, UiChangeBroadcaster live)
        implements ConsoleModule {

    /** Read-only, and the protocol defines its own content types. */
    @Bean
    static FeatureApi sparqlApi() {
        return new FeatureApi("/sparql", List.of(), List.of(MediaType.ALL));
    }

    @Bean
    static FeatureApi ngsiApi() {
        return new FeatureApi(
                "/ngsi-ld",
                List.of("/ngsi-ld/v1/jsonldContexts/{name:core|city}"),
                List.of(MediaType.valueOf("application/*+json")));
    }

    /** Devices have no accounts. The twin checks their credentials, as it does for MQTT. */
    @Bean
    static OpenEndpoints deviceEndpoints() {
        return new OpenEndpoints(List.of(HttpIngestService.PATH));
    }

    @Override
    public List<NavigationItem> navigationItems() {
        return List.of(
                new NavigationItem("city.title", "city", Group.WORK, "map", Set.of(CITY_OPERATOR), -1),
                new NavigationItem(
                        "city.title", "city", Group.SUPERVISION, "map", Set.of(ANALYST, AUDITOR, ADMINISTRATOR), -1),
                new NavigationItem(
                        "devices.title", "devices", Group.TRUST, "key", Set.of(CITY_OPERATOR, AUDITOR, ADMINISTRATOR)),
                new NavigationItem(
                        "city.import.title", CityImportView.ROUTE, Group.SUPERVISION, "map", Set.of(ADMINISTRATOR)),
                new NavigationItem(
                        "on-call.title", OnCallView.ROUTE, Group.WORK, "bell", Set.of(CITY_OPERATOR, ADMINISTRATOR)));
    }

    @Override
    public Map<Actor.Role, String> homePages() {
        return Map.of(CITY_OPERATOR, "city");
    }

    @Override
    public List<Component> headerItems(Actor user) {
        return user.hasRole(CITY_OPERATOR)
                ? List.of(new CityAttentionLink(CityServices.of(engine), clock, live))
                : List.of();
    }

    @Override
    public List<String> stylesheets() {
        return List.of(
                "city-rails.css",
                "city.css",
                "city-bars.css",
                "city-map.css",
                "city-sizes.css",
                "devices.css",
                "households.css");
    }

    @Override
    public List<CasePanel> casePanels() {
        return List.of(evidence.panel(H2::new));
    }

    @Override
    public List<Component> taskPanels(String caseNumber) {
        CaseEvidencePanel panel = evidence.panel(H3::new);
        panel.show(caseNumber);
        return List.of(panel);
    }
}
