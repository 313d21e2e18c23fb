package org.chancery.console.portal;

import static org.chancery.console.page.HtmlElements.anchor;
import static org.chancery.console.page.HtmlElements.element;
import static org.chancery.console.page.HtmlElements.emptyState;
import static org.chancery.console.page.HtmlElements.facts;
import static org.chancery.console.page.HtmlElements.field;
import static org.chancery.console.page.HtmlElements.form;
import static org.chancery.console.page.HtmlElements.input;
import static org.chancery.console.page.HtmlElements.list;
import static org.chancery.console.page.HtmlElements.paragraph;
import static org.chancery.console.page.HtmlElements.section;

import com.vaadin.flow.server.auth.AnonymousAllowed;
import jakarta.servlet.http.HttpServletRequest;
import java.text.Collator;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.chancery.console.page.HtmlPage;
import org.chancery.console.page.PortalModule;
import org.chancery.console.page.PortalRenderer;
import org.chancery.console.page.TotalsFormatter;
import org.chancery.console.portal.ServiceDirectory.Listing;
import org.chancery.console.shell.PortalPaths;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.module.EngineModules;
import org.chancery.engine.api.transparency.PublicCaseService;
import org.jsoup.nodes.Element;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Serves the list of services and the guide (办事指南) of each. */
@RestController
@AnonymousAllowed
record ServiceController(PortalRenderer portal, ServiceDirectory directory, ObjectProvider<PortalModule> modules) {

    private static final int MAX_QUERY_LENGTH = 100;

    @GetMapping("/services")
    ResponseEntity<String> services(HttpServletRequest request) {
        return portal.render(request, page -> {
            String query = page.parameter("q")
                    .substring(0, Math.min(page.parameter("q").length(), MAX_QUERY_LENGTH));
            Element box = input("search", "q", query)
                    .attr("type", "search")
                    .attr("maxlength", String.valueOf(MAX_QUERY_LENGTH));
            page.heading(page.t("portal.title"))
                    .add(form(PortalPaths.HOME, page.t("portal.search"), field(page.t("portal.search.label"), "", box))
                            .addClass("portal-search")
                            .attr("role", "search"));
            if (!query.isEmpty()) {
                List<Listing> found = directory.search(query, page.locale());
                page.add(section(
                        page.t("portal.results", query),
                        found.isEmpty() ? emptyState(page.t("portal.no-results")) : links(found)));
                if (!found.isEmpty()) {
                    return;
                }
            }
            addGroups(page);
        });
    }

    private void addGroups(HtmlPage page) {
        List<Listing> all = directory.list(page.locale());
        if (all.isEmpty()) {
            page.add(emptyState(page.t("services.none")));
            return;
        }
        boolean byEvent = page.parameter("by").equals("life-event");
        page.add(element(
                "div",
                "chips",
                anchor(PortalPaths.HOME, page.t("portal.by-topic")).attr("aria-current", String.valueOf(!byEvent)),
                anchor(PortalPaths.HOME + "?by=life-event", page.t("portal.by-life-event"))
                        .attr("aria-current", String.valueOf(byEvent))));
        Map<String, List<Listing>> groups = new TreeMap<>(Collator.getInstance(page.locale()));
        List<Listing> others = new ArrayList<>();
        for (Listing listing : all) {
            List<String> names =
                    listing.values(byEvent ? "lifeEvents" : "topics").toList();
            names.forEach(name ->
                    groups.computeIfAbsent(name, any -> new ArrayList<>()).add(listing));
            if (names.isEmpty()) {
                others.add(listing);
            }
        }
        groups.entrySet().stream()
                .sorted(Comparator.comparingLong(group -> -countRecentCases(group.getValue())))
                .forEach(group -> page.add(section(group.getKey(), links(group.getValue()))));
        if (!others.isEmpty()) {
            page.add(section(page.t("portal.other"), links(others)));
        }
    }

    /** Returns the count of the most used service, so that what most people come for is listed first. */
    private long countRecentCases(List<Listing> listings) {
        return listings.stream()
                .flatMap(listing -> directory.performance(listing).stream())
                .mapToLong(performance -> performance.atLeast("cases"))
                .max()
                .orElse(0);
    }

    private static Element links(List<Listing> listings) {
        return element("ul", "services")
                .appendChildren(listings.stream()
                        .map(listing ->
                                element("li", "", anchor(listing.url(), listing.title()), paragraph(listing.summary())))
                        .toList());
    }

    @GetMapping("/services/{key}")
    ResponseEntity<String> guide(HttpServletRequest request, @PathVariable String key) {
        return portal.render(request, page -> {
            Listing listing =
                    directory.find(key, page.locale()).orElseThrow(() -> new EngineException.NotFound("service", key));
            PublicCaseService.Guide guide = directory.guide(listing);
            page.back(PortalPaths.HOME, page.t("portal.all"))
                    .heading(listing.title())
                    .lead(listing.summary())
                    .add(paragraph(
                            anchor("apply/form/" + key, page.t("guide.start")).attr("class", "action primary start")))
                    .add(facts(keyFacts(listing, guide, page)));
            listing.text("guide.eligible")
                    .ifPresent(who -> page.add(section(page.t("guide.eligible"), paragraph(who))));
            List<String> needed = listing.numbered("guide.needs");
            addList(
                    page,
                    page.t("guide.needs"),
                    "ul",
                    needed.isEmpty()
                            ? guide.fields().stream()
                                    .map(field -> label(listing, field))
                                    .toList()
                            : needed);
            addList(
                    page,
                    page.t("guide.documents"),
                    "ul",
                    guide.documents().stream()
                            .map(document ->
                                    page.t("guide.documents." + document.need(), label(listing, document.field())))
                            .toList());
            addList(page, page.t("guide.steps"), "ol", listing.numbered("next"));
            addList(
                    page,
                    page.t("guide.departments"),
                    "ul",
                    guide.departments().stream().map(page::departmentName).toList());
            addList(
                    page,
                    page.t("guide.law"),
                    "ul",
                    guide.legalBasis().stream()
                            .map(law -> listing.text("law." + law).orElse(law))
                            .toList());
        });
    }

    private static String label(Listing listing, PublicCaseService.Field field) {
        return listing.text("field." + field.key()).orElse(field.label());
    }

    private List<Map.Entry<String, String>> keyFacts(Listing listing, PublicCaseService.Guide guide, HtmlPage page) {
        List<Map.Entry<String, String>> facts = new ArrayList<>();
        listing.text("guide.fee").ifPresent(fee -> facts.add(Map.entry(page.t("guide.fee"), fee)));
        guide.limits().ifPresent(limits -> {
            facts.add(Map.entry(page.t("guide.promised"), PeriodFormatter.format(limits.promised(), page)));
            facts.add(Map.entry(page.t("guide.statutory"), PeriodFormatter.format(limits.statutory(), page)));
        });
        directory
                .performance(listing)
                .ifPresent(performance -> facts.add(Map.entry(
                        page.t("guide.median"),
                        page.t(
                                "guide.median.value",
                                PeriodFormatter.format(ServiceDirectory.median(performance), page),
                                new TotalsFormatter(performance, page).range("cases")))));
        for (String key : List.of("guide.where", "guide.hours", "guide.contact")) {
            listing.text(key).ifPresent(text -> facts.add(Map.entry(page.t(key), text)));
        }
        EngineModules.withoutPending(modules.orderedStream().toList())
                .forEach(module ->
                        facts.addAll(module.guideFacts(listing.service().key(), page)));
        return facts;
    }

    private static void addList(HtmlPage page, String heading, String tag, List<String> items) {
        if (!items.isEmpty()) {
            page.add(section(heading, list(tag, items)));
        }
    }
}
