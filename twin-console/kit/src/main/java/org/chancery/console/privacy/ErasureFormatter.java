package org.chancery.console.privacy;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.ReceiptLink;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.erasure.ErasureService.AffectedDocument;
import org.chancery.engine.api.erasure.ErasureService.DataSubject;
import org.chancery.engine.api.erasure.ErasureService.Erasure;
import org.chancery.engine.api.erasure.ErasureService.Hold;
import org.chancery.engine.api.erasure.ErasureService.LegalHold;
import org.chancery.engine.api.erasure.ErasureService.Progress;
import org.chancery.engine.api.erasure.ErasureService.State;
import org.chancery.engine.api.notification.NotificationService;

/** Formats erasures in the user's language. */
public final class ErasureFormatter {

    private final MessageBundles texts;
    private final DisplayNameResolver people;
    private final DateTimeFormats time;

    public ErasureFormatter(MessageBundles texts, DisplayNameResolver people, DateTimeFormats time) {
        this.texts = texts;
        this.people = people;
        this.time = time;
    }

    public String message(Locale locale, String key, Object... parameters) {
        return texts.getTranslation(key, locale, parameters);
    }

    public String state(Progress erasure, Locale locale) {
        String key = erasure.state() == State.ERASED && !erasure.pending().isEmpty()
                ? "erasure.state.PENDING"
                : "erasure.state." + erasure.state();
        return message(locale, key, String.join(", ", erasure.pending()));
    }

    /**
     * Identifies a data subject as far as the officer may know: by field labels and, for list entries, distinguishing
     * values.
     */
    public Div describePerson(DataSubject person, Locale locale) {
        Div description = Widgets.box("entry-fields");
        if (person.applicant()) {
            description.add(new Span(message(locale, "erasure.applicant")));
        } else if (person.fields().isEmpty()) {
            description.add(new Span(message(locale, "erasure.of-papers")));
        }
        if (person.former()) {
            description.add(new Span(message(locale, "erasure.former")));
        }
        person.fields().forEach(field -> description.add(new Span(field(field, locale))));
        return description;
    }

    private String field(CaseService.Field field, Locale locale) {
        String label = field.name().endsWith(NotificationService.ADDRESS_FIELD)
                ? message(locale, "contact.field")
                : ModelTextCache.localize(field.labels(), locale);
        int bracket = field.name().indexOf('[');
        String name = bracket < 0
                ? label
                : label + " "
                        + (Integer.parseInt(field.name()
                                        .substring(bracket + 1, field.name().length() - 1))
                                + 1);
        return field.value()
                .map(value -> message(locale, "erasure.entry", name, stripJson(value)))
                .orElse(name);
    }

    /** Returns an entry's values without the JSON syntax. */
    private static String stripJson(String json) {
        return List.of(json.replaceAll("[\\[\\]{}]", "").split(",")).stream()
                .map(member -> member.replaceAll("^\"[^\"]*\":", "").replace("\"", ""))
                .collect(Collectors.joining(", "));
    }

    public String hold(Hold hold, Locale locale) {
        return hold.until()
                .map(until ->
                        message(locale, "erasure.hold.RETENTION", hold.caseNumber(), time.longDate(until, locale)))
                .orElseGet(() -> message(locale, "erasure.hold." + hold.kind(), hold.caseNumber()));
    }

    public String legalHold(LegalHold hold, Locale locale) {
        return message(
                locale,
                "legal-hold.active",
                time.longDate(hold.at(), locale),
                message(locale, "legal-hold.reason." + hold.reason()),
                personName(hold.by(), locale));
    }

    String document(AffectedDocument document, Locale locale) {
        String by = personName(document.by(), locale);
        String author = texts.find("org." + document.organisation(), locale)
                .map(office -> message(locale, "person.of", by, office))
                .orElse(by);
        return message(
                locale,
                "erasures.paper." + document.kind(),
                document.caseNumber(),
                author,
                formatTime(document.at(), locale));
    }

    public KeyValueList details(Erasure erasure, Locale locale) {
        return details(erasure, "receipts/erasures/", locale);
    }

    /** @param basePath the URL of its certificate, without the id */
    public KeyValueList details(Progress erasure, String basePath, Locale locale) {
        KeyValueList details = new KeyValueList()
                .addItem(message(locale, "erasure.state"), state(erasure, locale))
                .addItem(message(locale, "erasure.ground"), message(locale, "erasure.ground." + erasure.legalBasis()))
                .addItem(
                        message(locale, "erasure.requested"),
                        message(
                                locale,
                                "erasure.by",
                                personName(erasure.requestedBy(), locale),
                                time.dateTime(erasure.requestedAt(), locale)));
        if (erasure instanceof Erasure ofPerson && !ofPerson.overriddenHolds().isEmpty()) {
            details.addItem(
                    message(locale, "erasure.despite"),
                    ofPerson.overriddenHolds().stream()
                            .map(kind -> message(locale, "erasure.despite." + kind))
                            .sorted()
                            .collect(Collectors.joining(", ")));
        }
        erasure.decidedAt()
                .ifPresent(at -> details.addItem(
                        message(locale, "erasure.decided"),
                        message(
                                locale,
                                "erasure.by",
                                personName(erasure.decidedBy(), locale),
                                time.dateTime(at, locale))));
        erasure.erasedAt()
                .ifPresent(at -> details.addItem(message(locale, "erasure.erased"), time.dateTime(at, locale)));
        if (erasure.state() == State.ERASED) {
            details.addItem(message(locale, "erasure.purged"), String.join(", ", erasure.purged()));
            details.addItem(message(locale, "erasure.certificate"), certificateLink(erasure, basePath, locale));
        }
        return details;
    }

    private Anchor certificateLink(Progress erasure, String basePath, Locale locale) {
        return new ReceiptLink(basePath + erasure.id(), message(locale, "erasure.certificate.get"));
    }

    public String formatTime(java.time.Instant at, Locale locale) {
        return time.dateTime(at, locale);
    }

    private String personName(String person, Locale locale) {
        return people.name(person, locale).orElseGet(() -> message(locale, people.placeholderKey(person)));
    }
}
