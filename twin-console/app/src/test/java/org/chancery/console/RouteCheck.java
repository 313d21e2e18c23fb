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

/**
 * Checks a route in both languages, using {@link ScreenChecker} and {@link HtmlCodeSniffer}.
 *
 * @param urlSuffix the part of the URL after the route
 * @param content a selector that must be visible, since an empty screen violates few rules
 */
public record RouteCheck(String person, String route, String urlSuffix, String content) {

    public static final String ANONYMOUS = "";

    public static void assertCoverPackage(String name, List<RouteCheck> checks) {
        List<String> routes = new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests()).importPackages(name).stream()
                        .flatMap(type -> type.tryGetAnnotationOfType(Route.class).stream())
                        .map(Route::value)
                        .toList();
        assertThat(checks).extracting(RouteCheck::route).containsExactlyInAnyOrderElementsOf(routes);
    }

    /** Select routes with {@code -Dchancery.routes=inbox,cases}. */
    boolean isSelected() {
        String only = System.getProperty("chancery.routes");
        return only == null || List.of(only.split(",")).contains(route);
    }

    public static void assertNoViolations(ConsoleFixture console, List<RouteCheck> checks) throws Exception {
        ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));
        HtmlCodeSniffer sniffer = new HtmlCodeSniffer();
        List<String> errors = new ArrayList<>();
        Map<String, List<RouteCheck>> byPerson = new LinkedHashMap<>();
        checks.stream()
                .filter(RouteCheck::isSelected)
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
                    show(console, page, check, language);
                    screens.check(page, name, language);
                }
                sniffer.errors(page).forEach(error -> errors.add(name + ": " + error));
            }
            page.context().close();
        });
        errors.addAll(screens.findings());
        errors.addAll(console.browserErrors);
        assertThat(errors).isEmpty();
    }

    private static void show(ConsoleFixture console, Page page, RouteCheck check, String language) {
        page.context().addCookies(List.of(new Cookie("chancery-language", language).setUrl(console.address())));
        page.navigate(console.address() + check.route() + check.urlSuffix());
        page.locator(check.content()).first().waitFor();
    }
}
