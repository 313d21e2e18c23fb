package org.chancery.audit;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A message about a case, made of literal text and typed terms with raw record values. A renderer replaces terms with
 * display names where known. Records are untrusted, so every value must be treated as plain text.
 */
public record StructuredMessage(List<Part> parts) {

    /** A part of a message. */
    public sealed interface Part {}

    /** Literal text. */
    public record Text(String text) implements Part {}

    /**
     * A value that may have a display name.
     *
     * @param value as in the record; multiple values are separated by a comma and a space
     * @param organisation for a person, the code of the organisation they acted for; empty if unknown
     */
    public record Term(Kind kind, String value, String organisation) implements Part {

        /** Returns the individual values. */
        public List<String> values() {
            return kind.multiValued ? List.of(value.split(", ")) : List.of(value);
        }
    }

    /** The type of a term. */
    public enum Kind {
        /** An amount, text or hash, which has no display name. */
        VALUE(false),
        /** Elements of the model, sequence flows included, by their ids. */
        ELEMENT(true),
        /** Names of facts and fields. */
        FACT(true),
        /** Organisations, or candidate groups, by their codes. */
        ORG(true),
        /** A person's key within this case; displayed as a member of their organisation, never by name. */
        PERSON(false),
        /** A process by its key. */
        PROCESS(false),
        /** Rows of a decision table by their ids. */
        RULE(true),
        /** A UTC timestamp in ISO 8601. */
        TIME(false),
        /** An actor's role, as named in records. */
        ROLE(false),
        /** An actor, as organisation code, a space and role. */
        OFFICER(false),
        /** The code of another finding, see {@link org.chancery.audit.FindingMessages#title}. */
        FINDING(false);

        private final boolean multiValued;

        Kind(boolean multiValued) {
            this.multiValued = multiValued;
        }
    }

    public StructuredMessage {
        parts = List.copyOf(parts);
    }

    /** Returns the message with raw record values. */
    public String plain() {
        return parts.stream()
                .map(part -> switch (part) {
                    case Text(String text) -> text;
                    case Term term -> term.value();
                })
                .collect(Collectors.joining());
    }
}
