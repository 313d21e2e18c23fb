package org.chancery.console.verify;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ScreenshotAnimations;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.chancery.console.Axe;
import org.chancery.console.Gallery;

/** Checks a verifier page for accessibility problems in light and dark mode, optionally saving screenshots. */
final class Looks {

    private static final Path PICTURES = Path.of("target", "screens");
    private static final int PHONE = 390;
    private static final int DESK = 1280;
    private static final int HEIGHT = 800;

    private Looks() {}

    /**
     * Checks Chinese at phone width and English at desktop width.
     *
     * @return each accessibility violation and any horizontal overflow
     */
    static List<String> faults(Page page, String name, String language) {
        boolean desk = language.equals("en");
        List<String> faults = new ArrayList<>();
        page.setViewportSize(desk ? DESK : PHONE, HEIGHT);
        for (ColorScheme scheme : List.of(ColorScheme.LIGHT, ColorScheme.DARK)) {
            page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(scheme));
            String look = name + "-" + language + (desk ? "-desk-" : "-phone-")
                    + scheme.name().toLowerCase(Locale.ROOT);
            if (Gallery.SCREENSHOTS) {
                page.screenshot(new Page.ScreenshotOptions()
                        .setPath(PICTURES.resolve(look + ".png"))
                        .setFullPage(true)
                        .setAnimations(ScreenshotAnimations.DISABLED));
            }
            List<String> broken = scheme == ColorScheme.DARK ? Axe.brokenByColours(page) : Axe.broken(page);
            broken.forEach(rule -> faults.add(look + ": " + rule));
        }
        Object wider = page.evaluate("document.documentElement.scrollWidth - document.documentElement.clientWidth");
        if (((Number) wider).intValue() > 0) {
            faults.add(name + "-" + language + ": scrolls sideways by " + wider + " px");
        }
        return faults;
    }
}
