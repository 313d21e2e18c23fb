package org.chancery.console;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ScreenshotAnimations;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.chancery.console.shell.MessageBundles;

/**
 * Checks a page at desktop, wide and phone widths, in light and dark mode, and records visible defects. With
 * {@code -Dchancery.screenshots} it saves a screenshot of each combination, and checks every accessibility rule in
 * each.
 */
public final class ScreenChecker {

    private static final int PHONE = 390;
    private static final int DESKTOP = 1280;
    private static final int WIDE = 1440;
    private static final int HEIGHT = 800;
    private static final int MAX_HEIGHT = 6000;

    /** Whether tests save screenshots. */
    public static final boolean SCREENSHOTS = Boolean.getBoolean("chancery.screenshots");

    /** User input and names that are never translated; all other text must be in the reader's language. */
    private static final List<String> UNTRANSLATED_TEXTS = List.of(
            RegistrationCaseFixture.COMPANY,
            "深圳示例精密制造有限公司",
            "何雨桐",
            "乌鲁木齐市天山区", // the district as the licence prints it
            "示范路8号",
            "示范路70号",
            "示范路90号",
            "传感器封装线",
            "南京示例机电有限公司",
            "示范路88号",
            "示范路999号",
            "示范社区口袋公园",
            "是否同意将示范路旧车棚改建为口袋公园？ Should the old bicycle shed become a park?",
            "演练，结果无效 / Rehearsal, not binding",
            "不同意 / No",
            "同意 / Yes",
            "古渡区 / Old Ferry",
            "李云杉",
            "王经办",
            "天山示范投资有限公司",
            "法定代表人未能接通核实电话",
            "示范市云杉软件有限公司",
            "乌鲁木齐云杉软件有限公司",
            "乌鲁木齐红柳软件有限公司",
            "乌鲁木齐胡杨软件有限公司",
            "乌鲁木齐白杨软件有限公司",
            "乌鲁木齐沙枣软件有限公司",
            MaliciousLeaderIT.REASON,
            "住所证明与申请不符",
            "补办银行开户",
            "Follow-up: bank account booking",
            "中文",
            "Powered by bpmn.io");

    /** The example data varies these names, and tests leave their cases in a shared node. */
    private static final Pattern EXAMPLE_COMPANY = Pattern.compile("乌鲁木齐\\p{IsHan}{4}有限公司");

    private static final Pattern HAN = Pattern.compile("\\p{IsHan}[\\p{IsHan}，。：（）、？]*");
    private static final Pattern ENGLISH = Pattern.compile("\\b[A-Za-z]{3,}( [a-z]{2,}){2,}");
    private static final Pattern KEY =
            Pattern.compile("(?<![\\w./@-])(" + messageKeyPrefixes() + ")\\.[A-Za-z][\\w.-]*");

    private final Path directory;
    private final List<String> findings = new ArrayList<>();

    public ScreenChecker(Path directory) {
        this.directory = directory;
    }

    public List<String> findings() {
        return findings;
    }

    /**
     * @param name the page's name, used in file names
     * @param language the expected language of the page
     */
    public void check(Page page, String name, String language) {
        checkLanguage(page, name, language);
        // Pairwise coverage: across both languages, each layout is scanned in each colour scheme.
        boolean english = language.equals("en");
        check(page, name + "-" + language + "-wide", WIDE, List.of()); // the same layout as the desktop
        check(page, name + "-" + language + "-phone", PHONE, List.of(english ? ColorScheme.LIGHT : ColorScheme.DARK));
        check(page, name + "-" + language + "-desk", DESKTOP, List.of(english ? ColorScheme.DARK : ColorScheme.LIGHT));
        page.setViewportSize(DESKTOP, HEIGHT);
        setColorScheme(page, ColorScheme.LIGHT);
    }

    private void check(Page page, String name, int width, List<ColorScheme> schemes) {
        page.setViewportSize(width, HEIGHT);
        // The layout shows or hides its drawer in the frame after a resize. Before that, the content has the wrong
        // width.
        page.evaluate(
                "async () => { await new Promise(requestAnimationFrame); await new Promise(requestAnimationFrame); }");
        checkHorizontalOverflow(page, name);
        for (ColorScheme scheme : SCREENSHOTS ? List.of(ColorScheme.DARK, ColorScheme.LIGHT) : schemes) {
            String variant = name + "-" + scheme.name().toLowerCase(Locale.ROOT);
            page.setViewportSize(width, height(page));
            setColorScheme(page, scheme);
            screenshot(page, variant);
            AxeScanner.findViolations(page).forEach(rule -> findings.add(variant + ": " + rule));
        }
    }

    /** Waits for Vaadin's colour transitions, because contrast is too low halfway through them. */
    private static void setColorScheme(Page page, ColorScheme scheme) {
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(scheme));
        page.evaluate("""
                () => {
                  const roots = (root) => [root, ...[...root.querySelectorAll('*')]
                    .flatMap(({ shadowRoot }) => shadowRoot ? roots(shadowRoot) : [])];
                  const fading = () => roots(document).flatMap((root) => root.getAnimations())
                    .filter((animation) => animation instanceof CSSTransition);
                  for (let now = fading(); now.length > 0; now = fading()) now.forEach((fade) => fade.finish());
                }""");
    }

    /** Saves a screenshot, if the run asks for screenshots. */
    public void screenshot(Page page, String name) {
        if (!SCREENSHOTS) {
            return;
        }
        Page.ScreenshotOptions options = new Page.ScreenshotOptions()
                .setPath(directory.resolve(name + ".png"))
                .setAnimations(ScreenshotAnimations.DISABLED);
        page.screenshot(options);
    }

    /** An untranslated message key is displayed as is, and is recognised by the prefix it shares with known keys. */
    private static String messageKeyPrefixes() {
        return MessageBundles.installed().stream()
                .flatMap(bundle -> ResourceBundle.getBundle(bundle, Locale.ENGLISH).keySet().stream())
                .map(key -> key.split("\\.")[0])
                .distinct()
                .collect(Collectors.joining("|"));
    }

    /** Returns a viewport height that shows the whole page, since the layout scrolls inside the window. */
    private static int height(Page page) {
        Object tall = page.evaluate("""
                Math.ceil(Math.max(document.documentElement.scrollHeight,
                    ...[...document.querySelectorAll('.screen')].map((screen) => screen.offsetHeight + 60)))
                """);
        return Math.clamp(((Number) tall).intValue(), HEIGHT, MAX_HEIGHT);
    }

    private void checkHorizontalOverflow(Page page, String name) {
        Object wider = page.evaluate("""
                Math.max(...[document.documentElement, ...document.querySelectorAll('vaadin-app-layout')]
                    .map((frame) => frame.scrollWidth - frame.clientWidth))
                """);
        if (((Number) wider).intValue() > 0) {
            findings.add(name + ": scrolls sideways by " + wider + " px");
        }
    }

    private void checkLanguage(Page page, String name, String language) {
        // visible and screen reader text, excluding content from users or API clients
        String pageText = (String) page.evaluate("""
                () => {
                  const said = [document.title];
                  const walk = (node) => {
                    if (node.nodeType === Node.TEXT_NODE) said.push(node.data);
                    if (node.nodeType !== Node.ELEMENT_NODE) return;
                    if (['CODE', 'PRE', 'SCRIPT', 'STYLE', 'TEXTAREA'].includes(node.tagName)) return;
                    if (node.getAttribute('translate') === 'no') return;
                    for (const name of ['aria-label', 'title', 'placeholder', 'alt']) {
                      if (node.hasAttribute(name)) said.push(node.getAttribute(name));
                    }
                    if (node.checkVisibility && !node.checkVisibility() && node.tagName !== 'DETAILS') return;
                    node.childNodes.forEach(walk);
                  };
                  walk(document.body);
                  return said.join('\\n');
                }
                """);
        String declared = (String) page.evaluate("document.documentElement.lang");
        if (!declared.startsWith(language.substring(0, 2))) {
            findings.add(name + "-" + language + ": the page declares the language " + declared);
        }
        String uiText = EXAMPLE_COMPANY.matcher(pageText).replaceAll("");
        for (String entered : UNTRANSLATED_TEXTS) {
            uiText = uiText.replace(entered, "");
        }
        find(KEY, uiText, name + "-" + language + ": a key instead of a text: ");
        if (language.equals("en")) {
            find(HAN, uiText, name + "-en: not in English: ");
        } else {
            find(ENGLISH, uiText, name + "-" + language + ": not in Chinese: ");
        }
    }

    private void find(Pattern pattern, String text, String finding) {
        Matcher matcher = pattern.matcher(text);
        Set<String> found = new LinkedHashSet<>();
        while (matcher.find()) {
            found.add(matcher.group());
        }
        if (!found.isEmpty()) {
            findings.add(finding + found);
        }
    }
}
