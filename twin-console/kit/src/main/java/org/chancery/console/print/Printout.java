package org.chancery.console.print;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.printing.DocumentContent;
import org.chancery.printing.PageTemplate;
import org.chancery.printing.PrintValue;

/**
 * A document with its template and its worded values.
 *
 * @param template the source of a {@link PageTemplate}
 * @param checkPath the public page behind its QR code; may be empty
 * @param warning why the document must not be relied on; empty for a valid one. A copy with a warning is never sealed.
 */
public record Printout(
        DocumentContent content, String template, Map<String, PrintValue> values, String checkPath, String warning) {

    /** Returns the Chinese text of a value; empty if there is none. */
    public String text(String name) {
        return values.containsKey(name) ? values.get(name).chinese() : "";
    }

    /** Returns a copy with these values added or replaced. */
    public Printout with(Map<String, PrintValue> added) {
        Map<String, PrintValue> all = new LinkedHashMap<>(values);
        all.putAll(added);
        return new Printout(content, template, all, checkPath, warning);
    }

    /** @param baseUrl the deployment's public address, with a final slash; without it, the document has no QR code */
    public Printout withCheckPage(Optional<String> baseUrl, String path) {
        return new Printout(content, template, values, path, warning)
                .with(Map.of(
                        "checkAddress",
                        PrintValue.of(baseUrl.map(base -> base + path).orElse(""))));
    }

    public Printout withWarning(PrintValue text) {
        return new Printout(content, template, values, checkPath, text.chinese() + " / " + text.english());
    }

    /** Omits the values. */
    @Override
    public String toString() {
        return "Printout[" + content + "]";
    }
}
