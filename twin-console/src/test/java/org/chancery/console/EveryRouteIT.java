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
 * Checks every route with sample data, in both languages, using {@link ScreenChecker} and {@link HtmlCodeSniffer}.
 * Select routes with {@code -Dchancery.routes=city,devices}.
 */
@Requires({Tool.CHROMIUM, Tool.NODE})
@Tag(Suite.ACCESSIBILITY)
class EveryRouteIT {

    private static final String ANONYMOUS = "";
    private static final String ROW = ".rows tbody tr";
    private static final String DIAGRAM = ".djs-element";

    /**
     * @param urlSuffix the part of the URL after the route
     * @param content a selector that must be visible, since an empty screen violates few rules
     */
    private record RouteCheck(String person, String route, String urlSuffix, String content) {}

    private static ConsoleFixture console;
    private static List<RouteCheck> checks;

    @BeforeAll
    static void open(@TempDir Path data) {
        console = ConsoleFixture.with(SampleDataFixture.ClockConfiguration.class, data);
        SampleDataFixture sample = new SampleDataFixture(console);
        checks = List.of(
                new RouteCheck(ANONYMOUS, "login", "", ".demo"),
                new RouteCheck(ANONYMOUS, "verify", "", ".drop"),
                new RouteCheck(
                        ANONYMOUS,
                        "city/effects",
                        "",
                        ".effects .empty"), // the city is disabled here; see CityDashboardIT
                new RouteCheck("founder", "apply", "", ".services a"),
                new RouteCheck("founder", "apply/form", "/est", "chancery-form form"),
                new RouteCheck("founder", "applied", "/" + sample.examined, ".confirmation"),
                new RouteCheck("founder", "notices", "", ".told li"),
                new RouteCheck("founder", "case", "/" + sample.registered, DIAGRAM),
                new RouteCheck("registrar", "", "", ".task-list a"),
                new RouteCheck(
                        "registrar", "inbox", "?task=" + sample.task, ".task-panel:has(chancery-form form) " + DIAGRAM),
                new RouteCheck("registrar", "mentions", "", ".mentions li"),
                new RouteCheck("registrar", "account", "", ROW),
                new RouteCheck("supervisor", "cases", "", ROW),
                new RouteCheck("supervisor", "deadlines", "?list=late", ROW),
                new RouteCheck("supervisor", "substitutions", "", ROW),
                new RouteCheck("operator", "figures", "", "#closed .tile-amount"),
                new RouteCheck("operator", "heatmap", "?service=est", "[data-container-id] .heat-note"),
                new RouteCheck("operator", "incidents", "", ".stuck-count"),
                new RouteCheck("operator", "batches", "", ROW),
                new RouteCheck("operator", "intervene", "?case=" + sample.examined, ROW),
                new RouteCheck("operator", "versions", "", "[data-service=est] a"),
                new RouteCheck("operator", "versions/migration", "?service=est&from=1&to=2", DIAGRAM),
                new RouteCheck("analyst", "workbench", "", ROW),
                new RouteCheck("analyst", "workbench/edit", sample.draft, "chancery-process-editor[data-ready]"),
                new RouteCheck("analyst", "workbench/checks", sample.draft, ".checks li"),
                new RouteCheck("analyst", "workbench/scenarios", sample.draft, "[data-scenario]"),
                new RouteCheck("analyst", "workbench/changes", sample.draft, ".change-list li"),
                new RouteCheck("analyst", "workbench/backtest", sample.draft, "#backtest-start"),
                new RouteCheck("analyst", "workbench/approval", sample.draft, "[data-of=scenarios][data-verdict=GOOD]"),
                new RouteCheck("analyst", "workbench/timeline", sample.draft, ROW),
                new RouteCheck("analyst", "workbench/compare", "?before=est:1&after=est:2", ".change-list"),
                new RouteCheck("analyst", "insights", "?service=est", "#variants tbody tr, .empty"),
                new RouteCheck("analyst", "in-force", "?service=est", "#in-force-proof"),
                new RouteCheck("officer", "erasures", "", ROW),
                new RouteCheck("admin", "models", "", ROW),
                new RouteCheck("admin", "organisation", "?of=amr", ROW),
                new RouteCheck("admin", "ledger", "", ROW),
                new RouteCheck("admin", "audit", "", ".screen > .primary"),
                new RouteCheck("admin", "sign-ins", "", ROW),
                new RouteCheck("admin", "nodes", "", ".rows, .empty"), // ClusterIT covers this screen with data
                new RouteCheck("admin", "city", "", ".screen .empty"),
                new RouteCheck("admin", "devices", "", ".devices .notice"),
                new RouteCheck("admin", "shards", "", ROW));
    }

    @AfterAll
    static void close() {
        console.close();
    }

    @Test
    void noRouteIsLeftOut() {
        List<String> routes = new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests()).importPackages("org.chancery.console").stream()
                        .filter(type -> type.isAnnotatedWith(Route.class))
                        .map(type -> type.getAnnotationOfType(Route.class).value())
                        .toList();
        assertThat(checks).extracting(RouteCheck::route).containsExactlyInAnyOrderElementsOf(routes);
    }

    @Test
    void noRouteHasViolations() throws Exception {
        ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));
        HtmlCodeSniffer sniffer = new HtmlCodeSniffer();
        List<String> errors = new ArrayList<>();
        Map<String, List<RouteCheck>> byPerson = new LinkedHashMap<>();
        String only = System.getProperty("chancery.routes");
        checks.stream()
                .filter(check -> only == null || List.of(only.split(",")).contains(check.route()))
                .forEach(check -> byPerson.computeIfAbsent(check.person(), person -> new ArrayList<>())
                        .add(check));
        assertThat(byPerson).isNotEmpty();
        byPerson.forEach((person, own) -> {
            Page page = person.equals(ANONYMOUS)
                    ? console.openAnonymous("zh-CN", ColorScheme.LIGHT, 1280, 800)
                    : console.openAs(person);
            for (RouteCheck check : own) {
                String name = "route-"
                        + (check.route().isEmpty() ? "home" : check.route().replace('/', '-'));
                for (String language : List.of("zh-CN", "en")) {
                    show(page, check, language);
                    screens.check(page, name, language);
                }
                sniffer.errors(page).forEach(error -> errors.add(name + ": " + error));
            }
            console.closePages();
        });
        errors.addAll(screens.findings());
        errors.addAll(console.browserErrors);
        assertThat(errors).isEmpty();
    }

    private static void show(Page page, RouteCheck check, String language) {
        page.context().addCookies(List.of(new Cookie("chancery-language", language).setUrl(console.address())));
        page.navigate(console.address() + check.route() + check.urlSuffix());
        page.locator(check.content()).first().waitFor();
    }
}
