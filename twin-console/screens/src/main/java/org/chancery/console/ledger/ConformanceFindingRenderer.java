package org.chancery.console.ledger;

import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.console.shell.StructuredMessageParagraph;
import org.chancery.console.shell.TermNameResolver;
import org.chancery.engine.api.cases.CaseCertificationService;
import org.chancery.ledger.TextSanitizer;

/** Renders a witness's findings as signed, adding a localised explanation if this node has the same finding. */
final class ConformanceFindingRenderer {

    /** Longer than any of our own messages; a third-party witness may send text of any length. */
    private static final int MAX_REASON_LENGTH = 2000;

    private final Function<ConformanceFinding, Optional<CaseCertificationService.FindingDescription>> localFindings;
    private final BiFunction<String, Long, TermNameResolver> names;
    private final Locale locale;
    private final BiFunction<String, Object[], String> translation;

    /**
     * @param names returns the name resolver for a process key and version
     * @param translation translates a key with parameters
     */
    ConformanceFindingRenderer(
            Function<ConformanceFinding, Optional<CaseCertificationService.FindingDescription>> localFindings,
            BiFunction<String, Long, TermNameResolver> names,
            Locale locale,
            BiFunction<String, Object[], String> translation) {
        this.localFindings = localFindings;
        this.names = names;
        this.locale = locale;
        this.translation = translation;
    }

    ListItem render(ConformanceFinding finding) {
        Optional<CaseCertificationService.FindingDescription> known = localFindings.apply(finding);
        TermNameResolver terms =
                known.map(one -> names.apply(one.process(), one.version())).orElseGet(() -> names.apply("", 0L));
        return switch (finding) {
            case ConformanceFinding.Deviation one ->
                item(
                        translate("ledger.deviation", String.valueOf(one.leaf()), element(terms, one.element())),
                        known,
                        terms,
                        one.reason());
            case ConformanceFinding.Unchecked one ->
                item(translate("ledger.notjudged", String.valueOf(one.leaf())), known, terms, one.reason());
            case ConformanceFinding.Recorded one ->
                item(
                        translate(
                                "ledger.recorded",
                                String.valueOf(one.leaf()),
                                String.valueOf(one.of()),
                                element(terms, one.element())),
                        known,
                        terms,
                        one.reason());
            case ConformanceFinding.Conformant conformant -> new ListItem();
        };
    }

    private ListItem item(
            String title,
            Optional<CaseCertificationService.FindingDescription> known,
            TermNameResolver terms,
            String reason) {
        ListItem item = new ListItem(new Span(title));
        String language = locale.getLanguage().equals("en") ? "en" : "zh";
        known.ifPresent(
                one -> item.add(new StructuredMessageParagraph(one.messages().get(language), terms)));
        Paragraph signed = new Paragraph(new Code(TextSanitizer.sanitize(truncate(reason))));
        signed.addClassName("as-signed");
        signed.getElement().setAttribute("lang", "en");
        item.add(signed);
        return item;
    }

    private static String truncate(String reason) {
        return reason.length() <= MAX_REASON_LENGTH ? reason : reason.substring(0, MAX_REASON_LENGTH) + "…";
    }

    private static String element(TermNameResolver terms, String id) {
        return id.isEmpty() ? "–" : TextSanitizer.sanitize(terms.elementName(id).orElse(id));
    }

    private String translate(String key, Object... details) {
        return translation.apply(key, details);
    }
}
