package org.chancery.engine.casework;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.sql.Connection;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.chancery.engine.EngineException.InvalidInput;
import org.chancery.engine.EngineException.InvalidInput.Problem;
import org.chancery.engine.Seals;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.FieldTable;
import org.chancery.ledger.PersonKeys;

/**
 * Validates reasons, which are stored permanently in the ledger as plaintext. It cannot detect every name, so it
 * rejects what it can recognise: the case's personal values, its title, and numbers as long as case, telephone or
 * identity numbers.
 */
public final class PublicGround {

    private static final Pattern FORM = Pattern.compile("(?U)[^\\p{Cntrl}{}\\u2028\\u2029]*");
    private static final Pattern LONG_NUMBER = Pattern.compile("\\p{Nd}([\\p{Z}\\p{P}\\p{S}]{0,2}\\p{Nd}){6,}");
    private static final Pattern CITATION =
            Pattern.compile("(?<!\\d)(19|20)\\d\\d(-\\d\\d-\\d\\d|[〕\\])/] ?\\d{1,4})(?![ -]?\\d)");
    private static final Pattern BETWEEN = Pattern.compile("[\\p{Z}\\p{P}\\p{S}]");
    /** Shorter values, such as a share of 5, occur in many texts by chance. */
    private static final int SHORTEST_VALUE = 2;

    private static final ObjectMapper JSON = new ObjectMapper();

    private final PersonKeys keys;

    PublicGround(PersonKeys keys) {
        this.keys = keys;
    }

    /** Validates a reason against a case and returns the text to record. */
    String of(Connection connection, CaseFile file, String entered) {
        String ground = inForm(entered);
        String told = plain(ground);
        List<String> values = new ArrayList<>(List.of(file.title(), file.number()));
        new FieldTable(connection, keys)
                .of(file.number())
                .values()
                .forEach(opened -> opened.value().ifPresent(value -> values.addAll(texts(value))));
        if (values.stream()
                .map(PublicGround::plain)
                .filter(PublicGround::isTelling)
                .anyMatch(told::contains)) {
            throw refused("deviation.ground-personal", Map.of());
        }
        return ground;
    }

    /** Runs the checks that need no case and returns the text to record. */
    public static String inForm(String entered) {
        return inForm(entered, UnaryOperator.identity());
    }

    /** Validates a release reason, which may cite laws by year and number or by date. */
    static String ofLaw(String entered) {
        return inForm(entered, ground -> CITATION.matcher(ground).replaceAll("law"));
    }

    /** @param searched removes the parts that may contain long numbers */
    private static String inForm(String entered, UnaryOperator<String> searched) {
        String ground = entered.strip();
        int length = ground.codePointCount(0, ground.length());
        if (length < Seals.SHORTEST_GROUND
                || length > Seals.LONGEST_GROUND
                || !FORM.matcher(ground).matches()) {
            throw refused("deviation.ground-length", Map.of("min", Seals.SHORTEST_GROUND, "max", Seals.LONGEST_GROUND));
        }
        if (LONG_NUMBER.matcher(searched.apply(compatible(ground))).find()) {
            throw refused("deviation.ground-number", Map.of());
        }
        return ground;
    }

    /** Converts full-width digits and letters, as produced by input methods, to their plain forms. */
    private static String compatible(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKC);
    }

    /** Normalises text so that spaces or punctuation inside a name do not prevent a match. */
    private static String plain(String text) {
        return BETWEEN.matcher(compatible(text).toLowerCase(Locale.ROOT)).replaceAll("");
    }

    /** Requires a letter: two Chinese characters can be a name, but two digits are only a share. */
    private static boolean isTelling(String value) {
        return value.length() >= SHORTEST_VALUE && value.codePoints().anyMatch(Character::isLetter);
    }

    /** Returns the value and, for a JSON list of persons, each string in it. */
    private static List<String> texts(String value) {
        List<String> texts = new ArrayList<>(List.of(value));
        json(value).ifPresent(list -> list.forEach(entry -> entry.forEach(one -> texts.add(one.asText()))));
        return texts;
    }

    private static Optional<JsonNode> json(String value) {
        try {
            return Optional.of(JSON.readTree(value)).filter(JsonNode::isArray);
        } catch (JsonProcessingException notOne) {
            return Optional.empty();
        }
    }

    private static InvalidInput refused(String code, Map<String, Object> details) {
        return new InvalidInput(List.of(new Problem("ground", code, details)));
    }
}
