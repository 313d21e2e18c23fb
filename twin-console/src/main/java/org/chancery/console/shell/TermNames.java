package org.chancery.console.shell;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import org.chancery.ledger.FindingWords;
import org.chancery.ledger.Harmless;
import org.chancery.ledger.Wording;

/**
 * Resolves the ids in a message about a case: elements to their model names, organisations to their public names, and
 * persons to an anonymous member of their organisation. Unknown ids are left unchanged.
 *
 * @param definitionId the case's process definition; empty if unknown
 * @param translation translates a key with parameters, or returns the key if it is unknown
 */
public record TermNames(
        String definitionId,
        ModelTexts texts,
        OfficeTime time,
        Locale locale,
        BiFunction<String, Object[], String> translation) {

    /**
     * A segment of a message. It is always plain text, never markup.
     *
     * @param raw the recorded value; empty if that is what is displayed
     */
    public record Piece(String shown, Optional<String> raw) {

        public Piece {
            shown = Harmless.of(shown);
            raw = raw.map(Harmless::of);
        }

        private static Piece text(String shown) {
            return new Piece(shown, Optional.empty());
        }
    }

    /** Returns the message as resolved segments. */
    public List<Piece> of(Wording sentence) {
        List<Piece> pieces = new ArrayList<>();
        List<Wording.Term> persons = new ArrayList<>();
        for (Wording.Part part : sentence.parts()) {
            switch (part) {
                case Wording.Text(String text) -> pieces.add(Piece.text(text));
                case Wording.Term term
                when term.kind() == Wording.Kind.PERSON -> {
                    pieces.add(new Piece(person(term, persons), Optional.of(term.value())));
                    persons.add(term);
                }
                case Wording.Term term -> several(term, pieces);
            }
        }
        return pieces;
    }

    private void several(Wording.Term term, List<Piece> pieces) {
        boolean first = true;
        for (String id : term.each()) {
            if (!first) {
                pieces.add(Piece.text(translate("list.and")));
            }
            first = false;
            pieces.add(name(term.kind(), id)
                    .map(name -> new Piece(name, Optional.of(id)))
                    .orElseGet(() -> Piece.text(id)));
        }
    }

    private Optional<String> name(Wording.Kind kind, String id) {
        return switch (kind) {
            case ELEMENT, PROCESS ->
                element(id).map(name -> translate("term.named", name)).or(() -> way(id));
            case FACT -> text("field." + id).map(name -> translate("term.named", name));
            case RULE -> text("rule." + id).map(name -> translate("term.named", name));
            case ORG -> organisation(id);
            case TIME -> moment(id);
            case ROLE -> role(id);
            case OFFICER -> officer(id);
            case FINDING -> new FindingWords(locale).title(id);
            case VALUE, PERSON -> Optional.empty();
        };
    }

    private Optional<String> text(String key) {
        return definitionId.isEmpty()
                ? Optional.empty()
                : Optional.ofNullable(texts.of(definitionId, locale).get(key));
    }

    /** Returns the element's name in the model, or empty if it has none. */
    public Optional<String> element(String id) {
        return definitionId.isEmpty() ? Optional.empty() : texts.named(definitionId, id, locale);
    }

    /** Names an unnamed flow by its source and target. */
    private Optional<String> way(String id) {
        return definitionId.isEmpty()
                ? Optional.empty()
                : texts.way(definitionId, id)
                        .map(way -> translate(
                                "term.way",
                                element(way.from()).orElse(way.from()),
                                element(way.to()).orElse(way.to())));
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
    private Optional<String> officer(String written) {
        String[] parts = written.split(" ", 2);
        return parts.length < 2
                ? Optional.empty()
                : organisation(parts[0])
                        .flatMap(office -> role(parts[1]).map(role -> translate("term.officer", office, role)));
    }

    /** Describes a person only by organisation, since the ledger must not identify them. */
    private String person(Wording.Term term, List<Wording.Term> before) {
        boolean another = before.stream().anyMatch(one -> one.organisation().equals(term.organisation()));
        Optional<String> office = Optional.of(term.organisation())
                .filter(code -> !code.isEmpty() && !code.equals("public"))
                .map(code -> organisation(code).orElse(code));
        return office.map(name -> translate(another ? "term.clerk.another" : "term.clerk", name))
                .orElseGet(() -> translate(another ? "term.person.another" : "term.person"));
    }

    private Optional<String> moment(String written) {
        try {
            return Optional.of(time.second(Instant.parse(written), locale));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    private String translate(String key, Object... parameters) {
        return translation.apply(key, parameters);
    }
}
