package org.chancery.console;

import com.microsoft.playwright.Page;
import java.io.IOException;
import java.util.List;

/** The errors against WCAG AA that pa11y would report of a page: those of its runner, HTML_CodeSniffer. */
final class CodeSniffer {

    /**
     * Left out is what it takes for errors since it reads markup alone: elements that nobody is shown, the two forms whose
     * button stands beside them, and the autocomplete that Vaadin's fields hand on to their inputs.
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

    CodeSniffer() throws IOException, InterruptedException {
        String script = NodeScript.packaged("@pa11y/html_codesniffer/build/HTMLCS.js");
        load = "() => { (function () {" + script + "\n}).call(window) }";
    }

    List<String> errors(Page page) {
        page.evaluate(load);
        return ((List<?>) page.evaluate(RUN)).stream().map(String.class::cast).toList();
    }
}
