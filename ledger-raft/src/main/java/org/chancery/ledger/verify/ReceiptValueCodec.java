package org.chancery.ledger.verify;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.chancery.ledger.CommittedValue;
import org.chancery.ledger.CommittedValue.Disclosure;
import org.chancery.ledger.CommittedValue.PersonalField;
import org.chancery.ledger.Salt;

/** Formats and parses the receipt line for a committed value: a canonical JSON (RFC 8785) object. */
final class ReceiptValueCodec {

    private static final Set<String> WITHHELD = Set.of("name", "transition");
    private static final Set<String> DISCLOSED = Set.of("name", "salt", "transition", "value");
    private static final Set<String> PERSONAL = Set.of("name", "personal", "salt", "transition", "value");
    private static final Set<String> PERSONAL_FIELDS = Set.of("case", "salt", "text");

    private ReceiptValueCodec() {}

    static String render(CommittedValue value) {
        StringBuilder line = new StringBuilder("{\"name\":").append(StrictJson.quote(value.name()));
        value.opened()
                .flatMap(Disclosure::personal)
                .ifPresent(personal -> line.append(",\"personal\":{\"case\":")
                        .append(StrictJson.quote(personal.caseNumber()))
                        .append(",\"salt\":\"")
                        .append(personal.salt().base64())
                        .append("\",\"text\":")
                        .append(StrictJson.quote(personal.text()))
                        .append('}'));
        value.opened()
                .ifPresent(disclosure -> line.append(",\"salt\":\"")
                        .append(disclosure.salt().base64())
                        .append('"'));
        line.append(",\"transition\":").append(value.transition());
        value.opened().ifPresent(disclosure -> line.append(",\"value\":").append(StrictJson.quote(disclosure.value())));
        return line.append('}').toString();
    }

    /** @return empty unless the line is exactly as {@link #render} writes it */
    static Optional<CommittedValue> parse(String line) {
        return StrictJson.parseObject(line)
                .flatMap(ReceiptValueCodec::parseValue)
                .filter(value -> render(value).equals(line));
    }

    private static Optional<CommittedValue> parseValue(Map<String, Object> fields) {
        Set<String> names = fields.keySet();
        Optional<String> name = text(fields, "name");
        OptionalLong transition = fields.get("transition") instanceof StrictJson.Number number
                ? CanonicalParser.number(number.literal())
                : OptionalLong.empty();
        if (name.isEmpty() || transition.isEmpty() || transition.getAsLong() > Integer.MAX_VALUE) {
            return Optional.empty();
        }
        int number = (int) transition.getAsLong();
        if (names.equals(WITHHELD)) {
            return Optional.of(new CommittedValue(number, name.get(), Optional.empty()));
        }
        Optional<PersonalField> personal = parsePersonal(fields.get("personal"));
        if (!names.equals(DISCLOSED) && !(names.equals(PERSONAL) && personal.isPresent())) {
            return Optional.empty();
        }
        return salt(fields)
                .flatMap(salt -> text(fields, "value").map(value -> new Disclosure(salt, value, personal)))
                .map(disclosure -> new CommittedValue(number, name.get(), Optional.of(disclosure)));
    }

    private static Optional<PersonalField> parsePersonal(Object personal) {
        return personal instanceof Map<?, ?> fields && fields.keySet().equals(PERSONAL_FIELDS)
                ? salt(fields)
                        .flatMap(salt -> textWithoutNul(fields, "case")
                                .flatMap(number -> textWithoutNul(fields, "text")
                                        .map(text -> new PersonalField(number, salt, text))))
                : Optional.empty();
    }

    /** Rejects NUL, which separates case, field and text; otherwise two inputs could share a commitment. */
    private static Optional<String> textWithoutNul(Map<?, ?> fields, String name) {
        return text(fields, name).filter(text -> text.indexOf('\0') < 0);
    }

    private static Optional<Salt> salt(Map<?, ?> fields) {
        return text(fields, "salt")
                .flatMap(CanonicalParser::base64)
                .filter(salt -> salt.length == Salt.LENGTH)
                .map(Salt::new);
    }

    private static Optional<String> text(Map<?, ?> fields, String name) {
        return fields.get(name) instanceof String text ? Optional.of(text) : Optional.empty();
    }
}
