package org.chancery.console.shell;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import org.chancery.audit.FindingMessages;
import org.chancery.audit.StructuredMessage;
import org.chancery.ledger.TextSanitizer;

/**
 * Resolves the ids in a message about a case: elements to their model names, organisations to their public names, and
 * persons to an anonymous member of their organisation. Unknown ids are left unchanged.
 *
 * @param definitionId the case's process definition; empty if unknown
 * @param translation translates a key with parameters, or returns the key if it is unknown
 */
public record TermNameResolver(
        String definitionId,
        ModelTextCache texts,
        DateTimeFormats time,
        Locale locale,
        BiFunction<String, Object[], String> translation) {

    /**
     * A segment of a message. It is always plain text, never markup.
     *
     * @param raw the recorded value; empty if that is what is displayed
     */
    public record Segment(String display, Optional<String> raw) {

        public Segment {
            display = TextSanitizer.sanitize(display);
            raw = raw.map(TextSanitizer::sanitize);
        }

        private static Segment text(String display) {
            return new Segment(display, Optional.empty());
        }
    }

    /** Returns the message as resolved segments. */
    public List<Segment> resolve(StructuredMessage message) {
        List<Segment> segments = new ArrayList<>();
        List<StructuredMessage.Term> persons = new ArrayList<>();
        for (StructuredMessage.Part part : message.parts()) {
            switch (part) {
                case StructuredMessage.Text(String text) -> segments.add(Segment.text(text));
                case StructuredMessage.Term term
                when term.kind() == StructuredMessage.Kind.PERSON -> {
                    segments.add(new Segment(person(term, persons), Optional.of(term.value())));
                    persons.add(term);
                }
                case StructuredMessage.Term term -> addValues(term, segments);
            }
        }
        return segments;
    }

    private void addValues(StructuredMessage.Term term, List<Segment> segments) {
        boolean first = true;
        for (String id : term.values()) {
            if (!first) {
                segments.add(Segment.text(translate("list.and")));
            }
            first = false;
            segments.add(name(term.kind(), id)
                    .map(name -> new Segment(name, Optional.of(id)))
                    .orElseGet(() -> Segment.text(id)));
        }
    }

    private Optional<String> name(StructuredMessage.Kind kind, String id) {
        return switch (kind) {
            case ELEMENT, PROCESS ->
                elementName(id).map(name -> translate("term.named", name)).or(() -> flowName(id));
            case FACT -> text("field." + id).map(name -> translate("term.named", name));
            case RULE -> text("rule." + id).map(name -> translate("term.named", name));
            case ORG -> organisation(id);
            case TIME -> formatTime(id);
            case ROLE -> role(id);
            case OFFICER -> officer(id);
            case FINDING -> new FindingMessages(locale).title(id);
            case VALUE, PERSON -> Optional.empty();
        };
    }

    private Optional<String> text(String key) {
        return definitionId.isEmpty()
                ? Optional.empty()
                : Optional.ofNullable(texts.get(definitionId, locale).get(key));
    }

    /** Returns the element's name in the model, or empty if it has none. */
    public Optional<String> elementName(String id) {
        return definitionId.isEmpty() ? Optional.empty() : texts.findElementName(definitionId, id, locale);
    }

    /** Names an unnamed flow by its source and target. */
    private Optional<String> flowName(String id) {
        return definitionId.isEmpty()
                ? Optional.empty()
                : texts.findFlow(definitionId, id)
                        .map(flow -> translate(
                                "term.way",
                                elementName(flow.from()).orElse(flow.from()),
                                elementName(flow.to()).orElse(flow.to())));
    }

    private Optional<String> organisation(String code) {
        String key = "org." + code;
        return Optional.of(translate(key)).filter(name -> !name.equals(key));
    }

    private Optional<String> role(String code) {
        String key = "role." + code;
        return Optional.of(translate(key)).filter(name -> !name.equals(key));
    }

    /** Resolves an organisation and a role, separated by a space. */
    private Optional<String> officer(String value) {
        String[] parts = value.split(" ", 2);
        return parts.length < 2
                ? Optional.empty()
                : organisation(parts[0])
                        .flatMap(office -> role(parts[1]).map(role -> translate("term.officer", office, role)));
    }

    /** Describes a person only by organisation, since the ledger must not identify them. */
    private String person(StructuredMessage.Term term, List<StructuredMessage.Term> before) {
        boolean another = before.stream().anyMatch(one -> one.organisation().equals(term.organisation()));
        Optional<String> office = Optional.of(term.organisation())
                .filter(code -> !code.isEmpty() && !code.equals("public"))
                .map(code -> organisation(code).orElse(code));
        return office.map(name -> translate(another ? "term.clerk.another" : "term.clerk", name))
                .orElseGet(() -> translate(another ? "term.person.another" : "term.person"));
    }

    private Optional<String> formatTime(String value) {
        try {
            return Optional.of(time.dateTimeWithSeconds(Instant.parse(value), locale));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    private String translate(String key, Object... parameters) {
        return translation.apply(key, parameters);
    }
}
