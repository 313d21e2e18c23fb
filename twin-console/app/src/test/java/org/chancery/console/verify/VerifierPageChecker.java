package org.chancery.console.verify;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ScreenshotAnimations;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.chancery.console.AxeScanner;
import org.chancery.console.ScreenChecker;

/** Checks a verifier page for accessibility problems in light and dark mode, optionally saving screenshots. */
final class VerifierPageChecker {

    private static final Path SCREENSHOTS = Path.of("target", "screens");
    private static final int PHONE = 390;
    private static final int DESKTOP = 1280;
    private static final int HEIGHT = 800;

    private VerifierPageChecker() {}

    /**
     * Checks Chinese at phone width and English at desktop width.
     *
     * @return each accessibility violation and any horizontal overflow
     */
    static List<String> findProblems(Page page, String name, String language) {
        boolean desktop = language.equals("en");
        List<String> problems = new ArrayList<>();
        page.setViewportSize(desktop ? DESKTOP : PHONE, HEIGHT);
        for (ColorScheme scheme : List.of(ColorScheme.LIGHT, ColorScheme.DARK)) {
            page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(scheme));
            String variant = name + "-" + language + (desktop ? "-desk-" : "-phone-")
                    + scheme.name().toLowerCase(Locale.ROOT);
            if (ScreenChecker.SCREENSHOTS) {
                page.screenshot(new Page.ScreenshotOptions()
                        .setPath(SCREENSHOTS.resolve(variant + ".png"))
                        .setFullPage(true)
                        .setAnimations(ScreenshotAnimations.DISABLED));
            }
            List<String> violations = scheme == ColorScheme.DARK
                    ? AxeScanner.findContrastViolations(page)
                    : AxeScanner.findViolations(page);
            violations.forEach(rule -> problems.add(variant + ": " + rule));
        }
        Object wider = page.evaluate("document.documentElement.scrollWidth - document.documentElement.clientWidth");
        if (((Number) wider).intValue() > 0) {
            problems.add(name + "-" + language + ": scrolls sideways by " + wider + " px");
        }
        return problems;
    }
}
