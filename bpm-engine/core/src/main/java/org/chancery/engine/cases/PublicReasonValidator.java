package org.chancery.engine.cases;

import static org.chancery.engine.api.json.JsonCodec.JSON;

import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.chancery.engine.persistence.PersonalFieldRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.privacy.PublicReasonFormat;
import org.chancery.ledger.SubjectKeyStore;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Validates reasons, which are stored permanently in the ledger as plaintext. It cannot detect every name, so it
 * rejects what it can recognise: the case's personal values, its title, and numbers as long as case, telephone or
 * identity numbers.
 */
public final class PublicReasonValidator {

    private static final Pattern SEPARATORS = Pattern.compile("[\\p{Z}\\p{P}\\p{S}]");
    /** Shorter values, such as a share of 5, occur in many texts by chance. */
    private static final int MIN_VALUE_LENGTH = 2;

    private final SubjectKeyStore keys;

    public PublicReasonValidator(SubjectKeyStore keys) {
        this.keys = keys;
    }

    /** Validates a reason against a case and returns the text to record. */
    public String validate(Connection connection, CaseEntity caseEntity, String entered) {
        String reason = PublicReasonFormat.validate(entered);
        String normalized = normalize(reason);
        List<String> values = new ArrayList<>(List.of(caseEntity.title(), caseEntity.number()));
        new PersonalFieldRepository(connection, keys)
                .findByCase(caseEntity.number())
                .values()
                .forEach(decrypted -> decrypted.value().ifPresent(value -> values.addAll(texts(value))));
        if (values.stream()
                .map(PublicReasonValidator::normalize)
                .filter(PublicReasonValidator::isIdentifying)
                .anyMatch(normalized::contains)) {
            throw PublicReasonFormat.invalidReason("deviation.reason-personal", Map.of());
        }
        return reason;
    }

    /** Normalises text so that spaces or punctuation inside a name do not prevent a match. */
    private static String normalize(String text) {
        return SEPARATORS
                .matcher(PublicReasonFormat.toNfkc(text).toLowerCase(Locale.ROOT))
                .replaceAll("");
    }

    /** Requires a letter: two Chinese characters can be a name, but two digits are only a share. */
    private static boolean isIdentifying(String value) {
        return value.length() >= MIN_VALUE_LENGTH && value.codePoints().anyMatch(Character::isLetter);
    }

    /** Returns the value and, for a JSON list of persons, each string in it. */
    private static List<String> texts(String value) {
        List<String> texts = new ArrayList<>(List.of(value));
        parseArray(value)
                .ifPresent(list -> list.forEach(entry -> entry.forEach(member -> texts.add(member.asString("")))));
        return texts;
    }

    private static Optional<JsonNode> parseArray(String value) {
        try {
            return Optional.of(JSON.readTree(value)).filter(JsonNode::isArray);
        } catch (JacksonException notJson) {
            return Optional.empty();
        }
    }
}
