package org.chancery.engine.inbox;

import static org.chancery.engine.api.json.JsonCodec.JSON;

import java.nio.ByteBuffer;
import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.crypto.AesGcm;
import org.chancery.engine.api.value.TypedText;
import org.chancery.engine.persistence.PersonalFieldRepository;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.ledger.Sha256;
import org.chancery.ledger.SubjectKeyStore;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * A blind index of the personal texts on task forms. Each token is 24 bits of an HMAC-SHA-256 under a random
 * per-process secret; neither is ever persisted. A token only selects candidates: the field is then decrypted with the
 * subject key and compared, so an erased person cannot be found once their key is deleted (I6).
 */
final class PersonalDataBlindIndex {

    private final TransactionRunner transactions;
    private final SubjectKeyStore keys;
    private final InboxLayoutCache layouts;
    private final byte[] secret = AesGcm.randomBytes(32);

    PersonalDataBlindIndex(TransactionRunner transactions, SubjectKeyStore keys, InboxLayoutCache layouts) {
        this.transactions = transactions;
        this.keys = keys;
        this.layouts = layouts;
    }

    /**
     * Returns whether a personal field on the task's form equals this text.
     *
     * @param normalized the text, normalised by {@link TaskSearchQuery#normalized}
     */
    boolean matches(IndexedTask indexed, String normalized) {
        return transactions.run(connection -> personalTexts(connection, indexed).contains(normalized));
    }

    /** Computes the missing tokens of these tasks. Concurrent callers share the work. */
    void index(TaskIndexSegment segment) {
        if (!segment.hasTokens()) {
            transactions.run(connection -> {
                for (IndexedTask indexed : segment.tasks()) {
                    if (indexed.blindTokens == null) {
                        indexed.blindTokens = personalTexts(connection, indexed).stream()
                                .mapToInt(this::token)
                                .toArray();
                    }
                }
                return segment;
            });
        }
    }

    private Set<String> personalTexts(Connection connection, IndexedTask indexed) {
        List<FormField> shown = layouts.personalFields(indexed.task);
        Map<String, PersonalFieldRepository.Decrypted> stored = shown.isEmpty()
                ? Map.of()
                : new PersonalFieldRepository(connection, keys).findByCase(indexed.task.caseNumber());
        return shown.stream()
                .filter(field -> stored.containsKey(field.key()))
                .flatMap(
                        field -> stored.get(field.key()).value().stream().flatMap(value -> personalTexts(field, value)))
                .map(TypedText::toSearchTerm)
                .collect(Collectors.toSet());
    }

    private static Stream<String> personalTexts(FormField field, String value) {
        if (field.kind() != FormField.Kind.LIST) {
            return Stream.of(value);
        }
        try {
            JsonNode entries = JSON.readTree(value);
            return field.items().stream()
                    .filter(item -> item.kind() == FormField.Kind.TEXT)
                    .flatMap(item -> entries.findValues(item.key()).stream())
                    .map(text -> text.asString(""));
        } catch (JacksonException notAList) { // another form stored plain text under this key
            return Stream.empty();
        }
    }

    int token(String normalized) {
        return ByteBuffer.wrap(Sha256.hmac(secret, normalized)).getInt() >>> Byte.SIZE;
    }
}
