package org.chancery.features.registers.engine;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.bundle.FieldValidator;
import org.chancery.engine.api.crypto.AesGcm;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.api.value.TypedText;
import org.chancery.engine.spi.disclosure.DataRequest;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.privacy.CaseKeyProvider;
import org.chancery.engine.spi.privacy.JointSubjectKey;
import org.chancery.features.registers.RegisterDeclaration;
import org.chancery.features.registers.RegisterLoadService.Row;
import org.chancery.ledger.Sha256;
import org.chancery.ledger.SubjectKeyStore;

/**
 * Derives an entry's reference and subject id from its key, and encrypts the personal cells of staged rows. The subject
 * key of an entry encrypts what loads write to it. Once it is erased, the same key gets a new reference and subject.
 * Used within one engine command.
 */
final class EntryKeys {

    /** The cell of a staged row that holds all its personal cells. No field can have this name. */
    private static final String ENCRYPTED = "#personal";

    private static final int SECRET_BYTES = 32;

    private final RegisterDeclaration register;
    private final SubjectKeyStore keys;
    private final EntryRepository entries;
    private byte[] secret;

    /** @param keys the main shard's */
    EntryKeys(RegisterDeclaration register, SubjectKeyStore keys, EntryRepository entries) {
        this.register = register;
        this.keys = keys;
        this.entries = entries;
    }

    /** Returns the key under which the entry is stored: its reference in a personal register, otherwise the key itself. */
    String locate(String key, Map<String, FieldValidator> checks) {
        return !register.personal()
                ? findStored(key)
                : reference(register.field(register.key())
                        .flatMap(FormField::check)
                        .map(check -> checks.get(check).normalize(key))
                        .orElse(key)
                        .strip());
    }

    /** Returns the key of the entry that is meant; if there is none, the text without the spaces around it. */
    private String findStored(String typed) {
        return entries.resolveKey(typed).orElseGet(() -> TypedText.trim(typed));
    }

    /** Returns the id of the subject key of an entry, whose key must be in its standard form. */
    String subject(String key) {
        return subjectOf(reference(key));
    }

    /** Like {@link #subject(String)}, for a key as a user has entered it. */
    String locateSubject(String key, Map<String, FieldValidator> checks) {
        return register.personal() ? subjectOf(locate(key, checks)) : subject(findStored(key));
    }

    boolean isErased(String reference) {
        return keys.isErased(subjectOf(reference));
    }

    private String subjectOf(String reference) {
        return secretId() + ":" + reference;
    }

    private String secretId() {
        return "register:" + register.name();
    }

    /** Returns a name for the entry that, in a personal register, cannot be found by trying keys without its secret. */
    String reference(String key) {
        for (int erasures = 0; ; erasures++) {
            String text = erasures + "\0" + key;
            String reference = Base64.getUrlEncoder()
                    .withoutPadding()
                    .encodeToString(register.personal() ? Sha256.hmac(secret(), text) : Sha256.of(text));
            if (!isErased(reference)) {
                return reference;
            }
        }
    }

    /** Any secret finds nothing in an empty register. In another, a missing one must not read as "no entry". */
    private byte[] secret() {
        if (secret == null) {
            secret = entries.isEmpty()
                    ? keys.findCached(secretId()).orElseGet(() -> AesGcm.randomBytes(SECRET_BYTES))
                    : new CaseKeyProvider(keys)
                            .requireExisting(List.of(secretId()))
                            .get(secretId());
        }
        return secret;
    }

    /** Returns valid rows as they are staged. Creates their missing subject keys in one batch. */
    List<Row> encrypt(List<Row> rows) {
        if (register.personal() && entries.isEmpty()) {
            secret = keys.create(secretId());
        }
        Map<String, byte[]> created = new CaseKeyProvider(keys)
                .getOrCreate(rows.stream()
                        .filter(row -> !cells(row, true).isEmpty())
                        .map(this::subject)
                        .toList());
        return rows.stream()
                .map(row -> cells(row, true).isEmpty() ? row : encrypt(row, subject(row), created))
                .toList();
    }

    private Row encrypt(Row row, String subject, Map<String, byte[]> created) {
        byte[] plain = JsonCodec.write(new Row(row.line(), cells(row, true))).getBytes(StandardCharsets.UTF_8);
        byte[] ciphertext = new JointSubjectKey(Map.of(subject, created.get(subject))).encrypt(ENCRYPTED, plain);
        Map<String, String> cells = new TreeMap<>(cells(row, false));
        cells.put(ENCRYPTED, Base64.getEncoder().encodeToString(ciphertext));
        return new Row(row.line(), cells);
    }

    /** Reverses {@link #encrypt}; empty if the subject was erased, or the privacy of a column has changed since. */
    Optional<Row> decrypt(Row staged) {
        Map<String, String> cells = new HashMap<>(staged.cells());
        String ciphertext = cells.remove(ENCRYPTED);
        Optional<Map<String, String>> personal = ciphertext == null
                ? Optional.of(Map.of())
                : JointSubjectKey.decrypt(keys, ENCRYPTED, Base64.getDecoder().decode(ciphertext))
                        .map(plain -> JsonCodec.read(new String(plain, StandardCharsets.UTF_8), Row.class))
                        .map(Row::cells);
        personal.ifPresent(cells::putAll);
        Row row = new Row(staged.line(), cells);
        return personal.filter(cells(row, true)::equals).map(same -> row);
    }

    /**
     * Returns this version of the entry that a decrypted row is about; empty if it has none, or that version ends it.
     */
    Optional<EntryVersion> findVersion(Row row, int version) {
        String key = row.cells().get(register.key());
        return version == 0
                ? Optional.empty()
                : entries.history(register.personal() ? reference(key) : key, version + 1, 1).stream()
                        .findFirst()
                        .filter(entry -> !entry.closed());
    }

    /** Describes the personal and closed cells of a decrypted row. */
    DataRequest toRequest(Row row, EntryRequests requests) {
        Map<String, Set<String>> fields = new HashMap<>();
        cells(row, false).keySet().stream()
                .filter(field -> !register.open()
                        && !field.equals(register.key())
                        && register.field(field).isPresent())
                .forEach(field -> fields.put(field, Set.of()));
        cells(row, true).keySet().forEach(field -> fields.put(field, Set.of(subject(row))));
        Optional<String> identifier = requests.identifierFields()
                .flatMap(field -> Stream.ofNullable(row.cells().get(field)))
                .findFirst();
        return requests.of(
                fields, identifier.map(number -> Map.of(subject(row), number)).orElse(Map.of()));
    }

    private String subject(Row row) {
        return subject(row.cells().get(register.key()));
    }

    private Map<String, String> cells(Row row, boolean personal) {
        return row.cells().entrySet().stream()
                .filter(cell -> personal
                        == register.field(cell.getKey())
                                .filter(FormField::personal)
                                .isPresent())
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
