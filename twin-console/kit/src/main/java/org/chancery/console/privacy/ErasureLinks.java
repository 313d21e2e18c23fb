package org.chancery.console.privacy;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.router.QueryParameters;
import com.vaadin.flow.router.RouteConfiguration;
import com.vaadin.flow.router.RouterLink;
import java.util.Map;
import java.util.function.BiFunction;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.DownloadResponses;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.ledger.Receipt;
import org.springframework.http.ResponseEntity;

/** Links to the data officers' erasure screen, and serves the files that it links to. */
public final class ErasureLinks {

    public static final String ROUTE = "erasures";

    private ErasureLinks() {}

    /** @param parameter {@code id} for an erasure, or the search parameter of an {@link ErasureSource} */
    public static RouterLink link(String text, String parameter, String value) {
        RouterLink link = new RouterLink(
                text, RouteConfiguration.forSessionScope().getRoute(ROUTE).orElseThrow());
        link.setQueryParameters(QueryParameters.simple(Map.of(parameter, value)));
        return link;
    }

    /** Opens the page that {@link #link} would link to. */
    public static void navigate(String parameter, String value) {
        UI.getCurrent().navigate(ROUTE, QueryParameters.simple(Map.of(parameter, value.strip())));
    }

    /** Responds with a certificate, or with 404 if the user may not see it. */
    public static ResponseEntity<byte[]> download(String id, BiFunction<Actor, String, Receipt> certificate) {
        try {
            String text = certificate.apply(CurrentUser.actor(), id).text();
            String name = "erasure-" + id.replaceAll("[^A-Za-z0-9_-]", "") + ".receipt";
            return DownloadResponses.text(name, text);
        } catch (EngineException.NotPermitted hidden) { // do not reveal that it exists
            throw new EngineException.NotFound("certificate", id);
        }
    }
}
