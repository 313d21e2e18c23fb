package org.chancery.console.portal;

import static org.chancery.console.page.HtmlElements.anchor;
import static org.chancery.console.page.HtmlElements.facts;
import static org.chancery.console.page.HtmlElements.field;
import static org.chancery.console.page.HtmlElements.list;
import static org.chancery.console.page.HtmlElements.paragraph;
import static org.chancery.console.page.HtmlElements.section;

import com.vaadin.flow.server.auth.AnonymousAllowed;
import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.chancery.console.page.HtmlPage;
import org.chancery.console.page.PortalModule;
import org.chancery.console.page.PortalRenderer;
import org.chancery.console.page.TotalsFormatter;
import org.chancery.console.portal.ServiceDirectory.Listing;
import org.chancery.console.shell.PortalPaths;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.model.ApplicantRule;
import org.chancery.engine.api.module.EngineModules;
import org.chancery.engine.api.transparency.PublicCaseService;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Serves the list of services and the guide (办事指南) of each. */
@RestController
@AnonymousAllowed
record ServiceController(PortalRenderer portal, ServiceDirectory directory, ObjectProvider<PortalModule> modules) {

    @GetMapping("/services")
    ResponseEntity<String> services(HttpServletRequest request) {
        return portal.render(request, page -> new CataloguePageWriter(directory, page, enabledModules()).write());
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
        ApplicantRule applicants = listing.service().applicants();
        if (!applicants.allowsPeople()) {
            String allowed = applicants.allowsCompanies() ? ApplicantRule.COMPANIES : ApplicantRule.STAFF;
            facts.add(Map.entry(page.t("guide.applicants"), page.t("guide.applicants." + allowed)));
        }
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
        enabledModules()
                .forEach(module ->
                        facts.addAll(module.guideFacts(listing.service().key(), page)));
        return facts;
    }

    private List<PortalModule> enabledModules() {
        return EngineModules.withoutPending(modules.orderedStream().toList());
    }

    private static void addList(HtmlPage page, String heading, String tag, List<String> items) {
        if (!items.isEmpty()) {
            page.add(section(heading, list(tag, items)));
        }
    }
}
