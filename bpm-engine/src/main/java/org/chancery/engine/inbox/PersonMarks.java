package org.chancery.engine.inbox;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.chancery.engine.EngineException;
import org.chancery.engine.casefile.FieldTable;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.form.FormField;
import org.chancery.engine.inbox.Piles.Pile;
import org.chancery.ledger.PersonKeys;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The blind index: of each personal text that a task's form shows, 24 bits of its HMAC-SHA-256 under a secret that this
 * process drew. Neither is ever written anywhere. A mark only says where to look: the field is then opened with its
 * person's key and compared, so that whoever was erased is not found, from the moment their key is gone (I6).
 */
final class PersonMarks {

    private static final Logger LOG = LoggerFactory.getLogger(PersonMarks.class);
    private static final int MANY = 2_000;
    private static final String HMAC = "HmacSHA256";
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Transactions transactions;
    private final PersonKeys keys;
    private final Layouts layouts;
    private final SecretKeySpec secret;
    private final AtomicBoolean ahead = new AtomicBoolean();

    PersonMarks(Transactions transactions, PersonKeys keys, Layouts layouts) {
        this.transactions = transactions;
        this.keys = keys;
        this.layouts = layouts;
        byte[] drawn = new byte[32];
        new SecureRandom().nextBytes(drawn);
        this.secret = new SecretKeySpec(drawn, HMAC);
    }

    /**
     * Whether a task's form shows exactly this text about somebody. Each task is opened once, however often it is asked.
     *
     * @param plain see {@link Search#plain}
     */
    Predicate<OpenTask> about(String plain) {
        int wanted = mark(plain);
        Map<OpenTask, Boolean> opened = new HashMap<>();
        return open -> {
            for (int mark : of(open)) {
                if (mark == wanted) {
                    return opened.computeIfAbsent(open, task -> texts(task).contains(plain));
                }
            }
            return false;
        };
    }

    /**
     * Begins to make those of very many tasks beside the work, once: a standby makes no rounds, and the first search there
     * would wait for all of them. Returns at once.
     */
    void makeAhead(List<Pile> piles) {
        if (!ahead.get()
                && piles.stream().mapToInt(pile -> pile.tasks().size()).sum() > MANY
                && !ahead.getAndSet(true)) {
            Thread.ofPlatform().daemon().name("inbox-marks").start(() -> {
                try {
                    piles.forEach(pile -> pile.tasks().forEach(this::of));
                } catch (EngineException e) { // the node stops, or has no keys at present
                    LOG.debug("The next search makes the marks that are left", e);
                }
            });
        }
    }

    /** Makes them if the task has none yet. */
    int[] of(OpenTask open) {
        int[] marks = open.marks;
        if (marks == null) {
            marks = texts(open).stream().mapToInt(this::mark).toArray();
            open.marks = marks;
        }
        return marks;
    }

    private Set<String> texts(OpenTask open) {
        return transactions.run(connection -> {
            List<FormField> shown = layouts.fields(open.task, true).toList();
            Map<String, FieldTable.Opened> kept =
                    shown.isEmpty() ? Map.of() : new FieldTable(connection, keys).of(open.task.caseNumber());
            return shown.stream()
                    .filter(field -> kept.containsKey(field.key()))
                    .flatMap(field -> kept.get(field.key()).value().stream().flatMap(value -> texts(field, value)))
                    .map(Search::plain)
                    .collect(Collectors.toSet());
        });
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

    private int mark(String plain) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(secret);
            return ByteBuffer.wrap(mac.doFinal(plain.getBytes(StandardCharsets.UTF_8)))
                            .getInt()
                    >>> Byte.SIZE;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has HMAC-SHA-256", e);
        }
    }
}
