package org.chancery.console.erasures;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.chancery.console.access.People;
import org.chancery.console.shell.Facts;
import org.chancery.console.shell.ModelTexts;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Texts;
import org.chancery.engine.Cases;
import org.chancery.engine.Erasures.Course;
import org.chancery.engine.Erasures.Erasure;
import org.chancery.engine.Erasures.Hold;
import org.chancery.engine.Erasures.Paper;
import org.chancery.engine.Erasures.Person;
import org.chancery.engine.Erasures.State;
import org.chancery.engine.Households.Tenancy;
import org.chancery.engine.Notices;

/** Formats erasures in the user's language. */
public final class ErasureWords {

    private final Texts texts;
    private final People people;
    private final OfficeTime time;

    public ErasureWords(Texts texts, People people, OfficeTime time) {
        this.texts = texts;
        this.people = people;
        this.time = time;
    }

    String say(Locale locale, String key, Object... parameters) {
        return texts.getTranslation(key, locale, parameters);
    }

    String state(Course erasure, Locale locale) {
        String key = erasure.state() == State.ERASED && !erasure.pending().isEmpty()
                ? "erasure.state.PENDING"
                : "erasure.state." + erasure.state();
        return say(locale, key, String.join(", ", erasure.pending()));
    }

    /**
     * Identifies a data subject as far as the officer may know: by field labels and, for list entries, distinguishing
     * values.
     */
    Div whom(Person person, Locale locale) {
        Div whom = new Div();
        whom.addClassName("entry-fields");
        if (person.applicant()) {
            whom.add(new Span(say(locale, "erasure.applicant")));
        } else if (person.fields().isEmpty()) {
            whom.add(new Span(say(locale, "erasure.of-papers")));
        }
        if (person.former()) {
            whom.add(new Span(say(locale, "erasure.former")));
        }
        person.fields().forEach(field -> whom.add(new Span(field(field, locale))));
        return whom;
    }

    private String field(Cases.Field field, Locale locale) {
        String label = field.name().endsWith(Notices.ADDRESS_FIELD)
                ? say(locale, "contact.field")
                : ModelTexts.choose(field.labels(), locale);
        int place = field.name().indexOf('[');
        String name = place < 0
                ? label
                : label + " "
                        + (Integer.parseInt(field.name()
                                        .substring(place + 1, field.name().length() - 1))
                                + 1);
        return field.value()
                .map(value -> say(locale, "erasure.entry", name, plain(value)))
                .orElse(name);
    }

    /** Returns an entry's values without the JSON syntax. */
    private static String plain(String json) {
        return List.of(json.replaceAll("[\\[\\]{}]", "").split(",")).stream()
                .map(member -> member.replaceAll("^\"[^\"]*\":", "").replace("\"", ""))
                .collect(Collectors.joining(", "));
    }

    /** Identifies a household by its tenancy period, the only thing that distinguishes it. */
    String household(Tenancy tenancy, Locale locale) {
        String key = "households.span" + (tenancy.since().isPresent() ? ".since" : "")
                + (tenancy.until().isPresent() ? ".until" : "");
        return say(
                locale,
                key,
                tenancy.number(),
                tenancy.since().map(at -> minute(at, locale)).orElse(""),
                tenancy.until().map(at -> minute(at, locale)).orElse(""));
    }

    String hold(Hold hold, Locale locale) {
        return hold.until()
                .map(until -> say(locale, "erasure.hold.RETENTION", hold.caseNumber(), time.day(until, locale)))
                .orElseGet(() -> say(locale, "erasure.hold.OPEN_CASE", hold.caseNumber()));
    }

    String paper(Paper paper, Locale locale) {
        String by = who(paper.by(), locale);
        String author = texts.find("org." + paper.organisation(), locale)
                .map(office -> say(locale, "person.of", by, office))
                .orElse(by);
        return say(locale, "erasures.paper." + paper.kind(), paper.caseNumber(), author, minute(paper.at(), locale));
    }

    Facts facts(Course erasure, Locale locale) {
        Facts facts = new Facts()
                .fact(say(locale, "erasure.state"), state(erasure, locale))
                .fact(say(locale, "erasure.ground"), say(locale, "erasure.ground." + erasure.ground()))
                .fact(
                        say(locale, "erasure.requested"),
                        say(
                                locale,
                                "erasure.by",
                                who(erasure.requestedBy(), locale),
                                time.minute(erasure.requestedAt(), locale)));
        if (erasure instanceof Erasure ofPerson && !ofPerson.despite().isEmpty()) {
            facts.fact(
                    say(locale, "erasure.despite"),
                    ofPerson.despite().stream()
                            .map(kind -> say(locale, "erasure.despite." + kind))
                            .sorted()
                            .collect(Collectors.joining(", ")));
        }
        erasure.decidedAt()
                .ifPresent(at -> facts.fact(
                        say(locale, "erasure.decided"),
                        say(locale, "erasure.by", who(erasure.decidedBy(), locale), time.minute(at, locale))));
        erasure.erasedAt().ifPresent(at -> facts.fact(say(locale, "erasure.erased"), time.minute(at, locale)));
        if (erasure.state() == State.ERASED) {
            facts.fact(say(locale, "erasure.purged"), String.join(", ", erasure.purged()));
            facts.fact(say(locale, "erasure.certificate"), certificate(erasure, locale));
        }
        return facts;
    }

    Anchor certificate(Course erasure, Locale locale) {
        String folder = erasure instanceof Erasure ? "receipts/erasures/" : "receipts/erasures/households/";
        Anchor link = new Anchor(folder + erasure.id(), say(locale, "erasure.certificate.get"));
        link.getElement().setAttribute("download", true);
        link.setRouterIgnore(true);
        return link;
    }

    String minute(java.time.Instant at, Locale locale) {
        return time.minute(at, locale);
    }

    private String who(String person, Locale locale) {
        return people.name(person, locale).orElseGet(() -> say(locale, people.unnamed(person)));
    }
}
