package org.chancery.console;

import static org.chancery.console.RouteCheck.ANONYMOUS;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks every route of the console with sample data. */
@Requires({Tool.CHROMIUM, Tool.NODE})
@Tag(Suite.ACCESSIBILITY)
class EveryRouteIT {
    private static final String ROW = ".rows tbody tr";
    private static final String DIAGRAM = ".djs-element";

    private static ConsoleFixture console;
    private static List<RouteCheck> checks;

    @BeforeAll
    static void open(@TempDir Path data) {
        console = ConsoleFixture.with(SampleDataFixture.ClockConfiguration.class, data);
        SampleDataFixture sample = new SampleDataFixture(console);
        checks = List.of(
                new RouteCheck(ANONYMOUS, "login", "", ".demo"),
                new RouteCheck(ANONYMOUS, "register", "", "#address"),
                new RouteCheck(ANONYMOUS, "code-login", "", "#address"),
                new RouteCheck(ANONYMOUS, "invitation", "", ".notice"),
                new RouteCheck(ANONYMOUS, "second-factor", "", ".login a"),
                new RouteCheck(ANONYMOUS, "verify", "", ".drop"),
                new RouteCheck("founder", "apply/form", "/est", "chancery-form form"),
                new RouteCheck("founder", "applied", "/" + sample.examined, ".confirmation"),
                new RouteCheck("founder", "join", "?case=" + sample.examined, ".notice"),
                new RouteCheck("founder", "mandates", "", "details"),
                new RouteCheck("founder", "more", "", ".page-list a"),
                new RouteCheck("founder", "notifications", "", ".told li"),
                new RouteCheck("founder", "case", "/" + sample.registered, ".step-tracker"),
                new RouteCheck("registrar", "", "", ".task-list a"),
                new RouteCheck(
                        "registrar",
                        "inbox",
                        "?task=" + sample.task,
                        ".task-panel:has(chancery-form form) .task-summary"),
                new RouteCheck("registrar", "mentions", "", ".mentions li"),
                new RouteCheck("counter", "counter", "", "#username"),
                new RouteCheck("registrar", "account", "", ROW),
                new RouteCheck("supervisor", "cases", "", ROW),
                new RouteCheck("supervisor", "deadlines", "?list=late", ROW),
                new RouteCheck("supervisor", "substitutions", "", ROW),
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
                new RouteCheck("analyst", "in-force", "?service=est", "#in-force-proof"),
                new RouteCheck("officer", "erasures", "", ROW),
                new RouteCheck("admin", "overview", "", "#health li"),
                new RouteCheck("admin", "verify/console", "", ".drop"),
                new RouteCheck("admin", "models", "", ROW),
                new RouteCheck("admin", "organisation", "?of=amr", ROW),
                new RouteCheck("admin", "users", "", ROW),
                new RouteCheck("admin", "ledger", "", ROW),
                new RouteCheck("admin", "audit", "", ".screen > .primary"),
                new RouteCheck("admin", "sign-ins", "", ROW),
                new RouteCheck("admin", "nodes", "", ".rows, .empty"), // ClusterIT covers this screen with data
                new RouteCheck("admin", "shards", "", ROW));
    }

    @AfterAll
    static void close() {
        console.close();
    }

    @Test
    void noRouteIsLeftOut() {
        RouteCheck.assertCoverPackage("org.chancery.console", checks);
    }

    @Test
    void noPortalPageHasViolations() throws Exception {
        RouteCheck.assertNoViolations(
                console,
                List.of(
                        new RouteCheck(ANONYMOUS, "services", "", ".services a"),
                        new RouteCheck(ANONYMOUS, "services", "?for=businesses", ".services a"),
                        new RouteCheck(ANONYMOUS, "services", "?q=company", ".results a"),
                        new RouteCheck(ANONYMOUS, "services/est", "", "a.start"),
                        new RouteCheck(ANONYMOUS, "track", "", "#code"),
                        new RouteCheck(ANONYMOUS, "check", "", ".services a"),
                        new RouteCheck(ANONYMOUS, "transparency", "", ".services a"),
                        new RouteCheck(ANONYMOUS, "transparency/performance", "", ROW)));
    }

    static Stream<String> people() {
        return checks.stream()
                .filter(RouteCheck::isSelected)
                .map(RouteCheck::person)
                .distinct();
    }

    /** One test for each person, because all routes together can exceed a test's time limit. */
    @ParameterizedTest
    @MethodSource("people")
    void noRouteHasViolations(String person) throws Exception {
        RouteCheck.assertNoViolations(
                console,
                checks.stream().filter(check -> check.person().equals(person)).toList());
    }
}
