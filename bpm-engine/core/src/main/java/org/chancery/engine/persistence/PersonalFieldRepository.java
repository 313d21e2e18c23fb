package org.chancery.engine.persistence;

import java.sql.Connection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.chancery.engine.spi.cases.PersonalFieldStore;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.privacy.PersonalFieldCipher;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.ledger.SubjectKeyStore;

/**
 * Accesses {@code CH_FIELD}, which holds the personal fields of cases, each encrypted with the key of its data subject
 * ({@link FormField#subject}). A field is stored under its field key. Each entry in a list of persons is stored under
 * the list key and its index, e.g. {@code holders[0]}, with its own subject key. Each row identifies its subject
 * ({@link CaseSubjectIds}), so erasing a key makes exactly that person's rows unreadable.
 *
 * @param connection the current transaction's connection
 */
public record PersonalFieldRepository(Connection connection, SubjectKeyStore keys) implements PersonalFieldStore {

    private static final Pattern ENTRY = Pattern.compile("(.+)\\[(\\d+)]");

    /**
     * The currently readable content of a personal field.
     *
     * @param value empty if erased or undecryptable; for a list of persons, JSON in which such entries are empty
     *     objects
     * @param erased whether the subject key was erased
     * @param entries for a list of persons, its entries by index
     */
    public record Decrypted(Optional<String> value, boolean erased, SortedMap<Integer, Decrypted> entries) {

        private static Decrypted list(SortedMap<Integer, Decrypted> entries) {
            String json = entries.values().stream()
                    .map(entry -> entry.value().orElse("{}"))
                    .collect(Collectors.joining(",", "[", "]"));
            return new Decrypted(Optional.of(json), false, entries);
        }

        private boolean isRemoved() {
            return value.filter(String::isEmpty).isPresent();
        }
    }

    /** A decrypted row with the id of its subject. */
    public record DecryptedRow(String field, String personId, Decrypted decrypted) {

        /** Returns whether this is the slot of a person who was removed from a list. */
        public boolean isRemovedEntry() {
            return decrypted.isRemoved() && ENTRY.matcher(field).matches();
        }
    }

    /** A row as stored, still encrypted. */
    public record EncryptedRow(String field, String personId, byte[] ciphertext, String commitment) {

        /** Returns false for a cleared value, even after its key has been erased. */
        public boolean hasContent() {
            return ciphertext.length > PersonalFieldCipher.EMPTY_BYTES;
        }
    }

    @Override
    public String put(String caseNumber, String field, String personId, byte[] key, String value) {
        PersonalFieldCipher.Encrypted encrypted = PersonalFieldCipher.encrypt(key, caseNumber, field, value);
        int changed = Jdbc.update(
                connection,
                "update CH_FIELD set PERSON_ID_ = ?, CIPHERTEXT_ = ?, COMMITMENT_ = ? where CASE_NUMBER_ = ? and FIELD_ = ?",
                personId,
                encrypted.ciphertext(),
                encrypted.commitment(),
                caseNumber,
                field);
        if (changed == 0) {
            Jdbc.update(
                    connection,
                    "insert into CH_FIELD (CASE_NUMBER_, FIELD_, PERSON_ID_, CIPHERTEXT_, COMMITMENT_) values (?, ?, ?, ?, ?)",
                    caseNumber,
                    field,
                    personId,
                    encrypted.ciphertext(),
                    encrypted.commitment());
        }
        return encrypted.commitment();
    }

    /** Returns whether a name denotes an entry in a list of persons. */
    public static boolean isEntry(String name) {
        return ENTRY.matcher(name).matches();
    }

    /** Returns the zero-based index in an {@linkplain #isEntry entry name}. */
    public static int entryIndex(String entry) {
        return Integer.parseInt(entry, entry.lastIndexOf('[') + 1, entry.length() - 1, 10);
    }

    /** Returns the form field key for a name: the list key for an entry, otherwise the name itself. */
    public static String fieldKey(String name) {
        Matcher entry = ENTRY.matcher(name);
        return entry.matches() ? entry.group(1) : name;
    }

    /** Returns the case's personal fields that have a value, by field key. */
    public Map<String, Decrypted> findByCase(String caseNumber) {
        return decryptAll(caseNumber, loadRows(caseNumber), keys);
    }

    /** Decrypts the given rows, which may be historical. Values erased since then stay unreadable. */
    public static Map<String, Decrypted> decryptAll(String caseNumber, List<EncryptedRow> rows, SubjectKeyStore keys) {
        Map<String, Decrypted> decrypted = new HashMap<>();
        Map<String, SortedMap<Integer, Decrypted>> lists = new HashMap<>();
        for (EncryptedRow row : rows) {
            Matcher entry = ENTRY.matcher(row.field());
            Decrypted value = decrypt(caseNumber, row, keys);
            if (value.isRemoved()) {
                continue;
            }
            if (!entry.matches()) {
                decrypted.put(row.field(), value);
            } else {
                lists.computeIfAbsent(entry.group(1), list -> new TreeMap<>())
                        .put(Integer.valueOf(entry.group(2)), value);
            }
        }
        lists.forEach((list, entries) -> decrypted.put(list, Decrypted.list(entries)));
        return decrypted;
    }

    /** Returns the subject ids of a field; none if it is empty. */
    public static Set<String> findSubjects(List<EncryptedRow> rows, String field) {
        return rows.stream()
                .filter(row -> row.hasContent() && fieldKey(row.field()).equals(field))
                .map(EncryptedRow::personId)
                .collect(Collectors.toSet());
    }

    /** Returns every row of a case, with list entries listed separately, including removed ones. */
    public List<DecryptedRow> findAllRows(String caseNumber) {
        return loadRows(caseNumber).stream()
                .map(row -> new DecryptedRow(row.field(), row.personId(), decrypt(caseNumber, row, keys)))
                .toList();
    }

    /** Returns whether a field has a readable value, and can therefore be cleared. */
    public boolean hasValue(String caseNumber, String field) {
        return Optional.ofNullable(findByCase(caseNumber).get(field))
                .flatMap(Decrypted::value)
                .isPresent();
    }

    /**
     * Returns every slot ever used in a list of persons. A removed entry is an empty string encrypted with its former
     * subject's key.
     */
    public SortedMap<Integer, Decrypted> findListEntries(String caseNumber, String list) {
        SortedMap<Integer, Decrypted> entries = new TreeMap<>();
        for (EncryptedRow row : loadRows(caseNumber)) {
            Matcher entry = ENTRY.matcher(row.field());
            if (entry.matches() && entry.group(1).equals(list)) {
                entries.put(Integer.valueOf(entry.group(2)), decrypt(caseNumber, row, keys));
            }
        }
        return entries;
    }

    public List<EncryptedRow> loadRows(String caseNumber) {
        new CaseRepository(connection).findByNumber(caseNumber); // it may be archived
        return Jdbc.query(
                connection,
                "select FIELD_, PERSON_ID_, CIPHERTEXT_, COMMITMENT_ from CH_FIELD where CASE_NUMBER_ = ?",
                row -> new EncryptedRow(row.getString(1), row.getString(2), row.getBytes(3), row.getString(4)),
                caseNumber);
    }

    private static Decrypted decrypt(String caseNumber, EncryptedRow row, SubjectKeyStore keys) {
        Optional<String> value = keys.find(row.personId())
                .flatMap(key -> PersonalFieldCipher.decryptCommitted(
                        key, caseNumber, row.field(), row.ciphertext(), row.commitment()));
        return new Decrypted(value, value.isEmpty() && keys.isErased(row.personId()), Collections.emptySortedMap());
    }

    @Override
    public List<ReadableField> findReadable(String caseNumber) {
        return findAllRows(caseNumber).stream()
                .flatMap(row -> row.decrypted().value().stream()
                        .filter(text -> !text.isEmpty())
                        .map(text -> new ReadableField(fieldKey(row.field()), row.personId(), text)))
                .toList();
    }
}
