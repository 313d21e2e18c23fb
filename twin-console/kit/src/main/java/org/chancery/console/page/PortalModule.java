package org.chancery.console.page;

import java.util.List;
import java.util.Map;

/**
 * Adds a feature's links and figures to the portal. Implement it as a Spring bean. Serve the pages themselves from a
 * controller, with {@link PortalRenderer}, below {@code /check} or {@code /transparency}.
 */
public interface PortalModule {

    /** Returns the pages that the home page offers, each in a section of its own. Called for every request. */
    default List<Link> homeLinks() {
        return List.of();
    }

    /** Returns the pages on which anyone can verify something. */
    default List<Link> checkLinks() {
        return List.of();
    }

    /** Returns the pages of the transparency section. */
    default List<Link> transparencyLinks() {
        return List.of();
    }

    /** Returns labelled figures for a service's guide. Called for every request, so cache what is expensive. */
    default List<Map.Entry<String, String>> guideFacts(String service, HtmlPage page) {
        return List.of();
    }

    /** @param key the message key of the link's text; {@code KEY.summary} is the sentence below it */
    record Link(String key, String path) {}
}
