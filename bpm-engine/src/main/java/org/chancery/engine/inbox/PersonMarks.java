package org.chancery.engine.inbox;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.chancery.engine.casefile.FieldTable;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.form.FormField;
import org.chancery.ledger.PersonKeys;

/**
 * A blind index of the personal texts on task forms. Each token is 24 bits of an HMAC-SHA-256 under a random
 * per-process secret; neither is ever persisted. A token only selects candidates: the field is then decrypted with the
 * subject key and compared, so an erased person cannot be found once their key is deleted (I6).
 */
final class PersonMarks {

    private static final String HMAC = "HmacSHA256";
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Transactions transactions;
    private final PersonKeys keys;
    private final Layouts layouts;
    private final SecretKeySpec secret;

    PersonMarks(Transactions transactions, PersonKeys keys, Layouts layouts) {
        this.transactions = transactions;
        this.keys = keys;
        this.layouts = layouts;
        byte[] drawn = new byte[32];
        new SecureRandom().nextBytes(drawn);
        this.secret = new SecretKeySpec(drawn, HMAC);
    }

    /**
     * Returns whether a personal field on the task's form equals this text.
     *
     * @param plain the text, normalised by {@link Search#plain}
     */
    boolean shows(OpenTask open, String plain) {
        return transactions.run(connection -> texts(connection, open).contains(plain));
    }

    /** Computes the missing tokens of these tasks. Concurrent callers share the work. */
    void make(Pile pile) {
        if (!pile.isMarked()) {
            transactions.run(connection -> {
                for (OpenTask open : pile.tasks()) {
                    if (open.marks == null) {
                        open.marks = texts(connection, open).stream()
                                .mapToInt(this::mark)
                                .toArray();
                    }
                }
                return pile;
            });
        }
    }

    private Set<String> texts(Connection connection, OpenTask open) {
        List<FormField> shown = layouts.personal(open.task);
        Map<String, FieldTable.Opened> kept =
                shown.isEmpty() ? Map.of() : new FieldTable(connection, keys).of(open.task.caseNumber());
        return shown.stream()
                .filter(field -> kept.containsKey(field.key()))
                .flatMap(field -> kept.get(field.key()).value().stream().flatMap(value -> texts(field, value)))
                .map(Search::plain)
                .collect(Collectors.toSet());
    }

    private static Stream<String> texts(FormField field, String value) {
        if (field.kind() != FormField.Kind.LIST) {
            return Stream.of(value);
        }
        try {
            JsonNode entries = JSON.readTree(value);
            return field.items().stream()
                    .filter(item -> item.kind() == FormField.Kind.TEXT)
                    .flatMap(item -> entries.findValuesAsText(item.key()).stream());
        } catch (JsonProcessingException noList) { // another form stored plain text under this key
            return Stream.empty();
        }
    }

    int mark(String plain) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(secret);
            return ByteBuffer.wrap(mac.doFinal(plain.getBytes(StandardCharsets.UTF_8)))
                            .getInt()
                    >>> Byte.SIZE;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HMAC-SHA-256 is not available", e);
        }
    }
}
