package org.chancery.console;

import com.microsoft.playwright.Page;
import java.io.IOException;
import java.util.List;

/** Finds the WCAG AA errors that pa11y would report for a page, using its runner, HTML_CodeSniffer. */
public final class HtmlCodeSniffer {

    /**
     * Ignores false positives caused by reading only markup: hidden elements, the two forms whose button is outside
     * them, and the autocomplete attribute that Vaadin fields pass to their inputs.
     */
    private static final String RUN = """
            async () => {
              console.error = () => {}; // it complains of gaps in its own texts
              await new Promise((done, failed) => HTMLCS.process('WCAG2AA', document, done, failed, 'en'));
              const mistaken = ({ code, element }) => element.closest?.('[hidden]')
                  || (code.endsWith('H32.2') && element.matches('.fjs-form, vaadin-login-form form'))
                  || (code.endsWith('H98') && element.matches('vaadin-text-field, vaadin-password-field'));
              return HTMLCS.getMessages()
                .filter((message) => message.type === HTMLCS.ERROR && !mistaken(message))
                .map(({ code, element }) => code + ' ' + (element.outerHTML ?? '').slice(0, 160));
            }""";

    private final String load;

    public HtmlCodeSniffer() throws IOException, InterruptedException {
        String script = NodeJsProcess.readPackageFile("@pa11y/html_codesniffer/build/HTMLCS.js");
        load = "() => { (function () {" + script + "\n}).call(window) }";
    }

    public List<String> errors(Page page) {
        page.evaluate(load);
        return ((List<?>) page.evaluate(RUN)).stream().map(String.class::cast).toList();
    }
}
