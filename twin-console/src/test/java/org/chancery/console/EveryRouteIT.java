package org.chancery.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.Cookie;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.vaadin.flow.router.Route;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks every route with sample data, in both languages, using {@link Gallery} and {@link CodeSniffer}. Select routes
 * with {@code -Dchancery.routes=city,devices}.
 */
@Requires({Tool.CHROMIUM, Tool.NODE})
@Tag(Suite.ACCESSIBILITY)
class EveryRouteIT {

    private static final String NOBODY = "";
    private static final String ROW = ".rows tbody tr";
    private static final String DIAGRAM = ".djs-element";

    /**
     * @param rest the part of the URL after the route
     * @param content a selector that must be visible, since an empty screen violates few rules
     */
    private record Visit(String person, String route, String rest, String content) {}

    private static Office office;
    private static List<Visit> visits;

    @BeforeAll
    static void open(@TempDir Path data) {
        office = Office.with(BusyOffice.Calendar.class, data);
        BusyOffice busy = new BusyOffice(office);
        visits = List.of(
                new Visit(NOBODY, "login", "", ".demo"),
                new Visit(NOBODY, "verify", "", ".drop"),
                new Visit(NOBODY, "ratings", "", ROW),
                new Visit(NOBODY, "city/effects", "", ".effects .empty"), // the city is disabled here; see CityDashboardIT
                new Visit("founder", "apply", "", ".services a"),
                new Visit("founder", "apply/form", "/est", "chancery-form form"),
                new Visit("founder", "applied", "/" + busy.examined, ".confirmation"),
                new Visit("founder", "notices", "", ".told li"),
                new Visit("founder", "case", "/" + busy.registered, DIAGRAM),
                new Visit("registrar", "", "", ".task-list a"),
                new Visit("registrar", "inbox", "?task=" + busy.task, ".task-panel:has(chancery-form form) " + DIAGRAM),
                new Visit("registrar", "mentions", "", ".mentions li"),
                new Visit("registrar", "account", "", ROW),
                new Visit("supervisor", "cases", "", ROW),
                new Visit("supervisor", "deadlines", "?list=late", ROW),
                new Visit("supervisor", "substitutions", "", ROW),
                new Visit("operator", "figures", "", "#closed .tile-amount"),
                new Visit("operator", "heatmap", "?service=est", "[data-container-id] .heat-note"),
                new Visit("operator", "incidents", "", ".stuck-count"),
                new Visit("operator", "batches", "", ROW),
                new Visit("operator", "intervene", "?case=" + busy.examined, ROW),
                new Visit("operator", "versions", "", "[data-service=est] a"),
                new Visit("operator", "versions/migration", "?service=est&from=1&to=2", DIAGRAM),
                new Visit("analyst", "workbench", "", ROW),
                new Visit("analyst", "workbench/edit", busy.draft, "chancery-process-editor[data-ready]"),
                new Visit("analyst", "workbench/checks", busy.draft, ".checks li"),
                new Visit("analyst", "workbench/scenarios", busy.draft, "[data-scenario]"),
                new Visit("analyst", "workbench/changes", busy.draft, ".change-list li"),
                new Visit("analyst", "workbench/backtest", busy.draft, "#backtest-start"),
                new Visit("analyst", "workbench/approval", busy.draft, "[data-of=scenarios][data-verdict=GOOD]"),
                new Visit("analyst", "workbench/timeline", busy.draft, ROW),
                new Visit("analyst", "workbench/compare", "?before=est:1&after=est:2", ".change-list"),
                new Visit("analyst", "insights", "?service=est", "#variants tbody tr, .empty"),
                new Visit("analyst", "in-force", "?service=est", "#in-force-proof"),
                new Visit("officer", "erasures", "", ROW),
                new Visit("admin", "models", "", ROW),
                new Visit("admin", "organisation", "?of=amr", ROW),
                new Visit("admin", "ledger", "", ROW),
                new Visit("admin", "audit", "", ".screen > .primary"),
                new Visit("admin", "sign-ins", "", ROW),
                new Visit("admin", "nodes", "", ".rows, .empty"), // ClusterIT covers this screen with data
                new Visit("admin", "city", "", ".screen .empty"),
                new Visit("admin", "devices", "", ".devices .notice"),
                new Visit("admin", "shards", "", ROW));
    }

    @AfterAll
    static void close() {
        office.close();
    }

    @Test
    void noRouteIsLeftOut() {
        List<String> routes = new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests()).importPackages("org.chancery.console").stream()
                        .filter(type -> type.isAnnotatedWith(Route.class))
                        .map(type -> type.getAnnotationOfType(Route.class).value())
                        .toList();
        assertThat(visits).extracting(Visit::route).containsExactlyInAnyOrderElementsOf(routes);
    }

    @Test
    void noneHasAnythingToMend() throws Exception {
        Gallery gallery = new Gallery(Path.of("target", "screens"));
        CodeSniffer sniffer = new CodeSniffer();
        List<String> errors = new ArrayList<>();
        Map<String, List<Visit>> byPerson = new LinkedHashMap<>();
        String only = System.getProperty("chancery.routes");
        visits.stream()
                .filter(visit -> only == null || List.of(only.split(",")).contains(visit.route()))
                .forEach(visit -> byPerson.computeIfAbsent(visit.person(), person -> new ArrayList<>())
                        .add(visit));
        assertThat(byPerson).isNotEmpty();
        byPerson.forEach((person, own) -> {
            Page page = person.equals(NOBODY)
                    ? office.visitor("zh-CN", ColorScheme.LIGHT, 1280, 800)
                    : office.person(person);
            for (Visit visit : own) {
                String name = "route-"
                        + (visit.route().isEmpty() ? "home" : visit.route().replace('/', '-'));
                for (String language : List.of("zh-CN", "en")) {
                    show(page, visit, language);
                    gallery.look(page, name, language);
                }
                sniffer.errors(page).forEach(error -> errors.add(name + ": " + error));
            }
            office.leave();
        });
        errors.addAll(gallery.findings());
        errors.addAll(office.complaints);
        assertThat(errors).isEmpty();
    }

    private static void show(Page page, Visit visit, String language) {
        page.context().addCookies(List.of(new Cookie("chancery-language", language).setUrl(office.address())));
        page.navigate(office.address() + visit.route() + visit.rest());
        page.locator(visit.content()).first().waitFor();
    }
}
