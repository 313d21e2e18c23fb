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
 * The blind index: of each personal text that a task's form shows, 24 bits of its HMAC-SHA-256 under a secret that this
 * process drew. Neither is ever written anywhere. A mark only says where to look: the field is then opened with its
 * person's key and compared, so that whoever was erased is not found, from the moment their key is gone (I6).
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
     * Whether a task's form shows exactly this text about somebody.
     *
     * @param plain see {@link Search#plain}
     */
    boolean shows(OpenTask open, String plain) {
        return transactions.run(connection -> texts(connection, open).contains(plain));
    }

    /** Makes those that these tasks lack. Threads that do so at once share the work. */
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
        } catch (JsonProcessingException noList) { // another form took a text in under this key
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
