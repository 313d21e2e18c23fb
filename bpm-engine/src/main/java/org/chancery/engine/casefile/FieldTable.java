package org.chancery.engine.casefile;

import java.sql.Connection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.chancery.engine.form.FormField;
import org.chancery.ledger.PersonKeys;

/**
 * Accesses {@code CH_FIELD}, which holds the personal fields of cases, each encrypted with the key of its data subject
 * ({@link FormField#subject}). A field is stored under its field key. Each entry in a list of persons is stored under
 * the list key and its index, e.g. {@code holders[0]}, with its own subject key. Each row identifies its subject
 * ({@link CasePersons}), so erasing a key makes exactly that person's rows unreadable.
 */
public final class FieldTable {

    private static final Pattern ENTRY = Pattern.compile("(.+)\\[(\\d+)]");

    private final Connection connection;
    private final PersonKeys keys;

    /**
     * The currently readable content of a personal field.
     *
     * @param value empty if erased or undecryptable; for a list of persons, JSON in which such entries are empty
     *     objects
     * @param erased whether the subject key was erased
     * @param entries for a list of persons, its entries by index
     */
    public record Opened(Optional<String> value, boolean erased, SortedMap<Integer, Opened> entries) {

        private static Opened list(SortedMap<Integer, Opened> entries) {
            String json = entries.values().stream()
                    .map(entry -> entry.value().orElse("{}"))
                    .collect(Collectors.joining(",", "[", "]"));
            return new Opened(Optional.of(json), false, entries);
        }

        private boolean isRemoved() {
            return value.filter(String::isEmpty).isPresent();
        }
    }

    /** A decrypted row with the id of its subject. */
    public record Kept(String field, String personId, Opened opened) {

        /** Returns whether this is the slot of a person who was removed from a list. */
        public boolean isEmptied() {
            return opened.isRemoved() && ENTRY.matcher(field).matches();
        }
    }

    /** A row as stored, still encrypted. */
    public record Stored(String field, String personId, byte[] ciphertext) {}

    /** @param connection the current transaction's connection */
    public FieldTable(Connection connection, PersonKeys keys) {
        this.connection = connection;
        this.keys = keys;
    }

    /**
     * Inserts or replaces a field.
     *
     * @param key the subject key; obtained before the transaction, because creating one needs a separate quorum round
     * @return the commitment to the value in base64url: an HMAC-SHA-256 keyed with a salt that only the ciphertext
     *     contains
     */
    public String put(String caseNumber, String field, String personId, byte[] key, String value) {
        FieldSeal.Sealed sealed = FieldSeal.seal(key, caseNumber, field, value);
        int changed = Sql.change(
                connection,
                "update CH_FIELD set PERSON_ID_ = ?, CIPHERTEXT_ = ?, COMMITMENT_ = ? where CASE_NUMBER_ = ? and FIELD_ = ?",
                personId,
                sealed.ciphertext(),
                sealed.commitment(),
                caseNumber,
                field);
        if (changed == 0) {
            Sql.change(
                    connection,
                    "insert into CH_FIELD (CASE_NUMBER_, FIELD_, PERSON_ID_, CIPHERTEXT_, COMMITMENT_) values (?, ?, ?, ?, ?)",
                    caseNumber,
                    field,
                    personId,
                    sealed.ciphertext(),
                    sealed.commitment());
        }
        return sealed.commitment();
    }

    /** Returns the name under which an entry in a list of persons is stored. */
    public static String entry(String list, int place) {
        return list + "[" + place + "]";
    }

    /** Returns whether a name denotes an entry in a list of persons. */
    public static boolean isEntry(String name) {
        return ENTRY.matcher(name).matches();
    }

    /** Returns the zero-based index in an {@linkplain #isEntry entry name}. */
    public static int place(String entry) {
        return Integer.parseInt(entry, entry.lastIndexOf('[') + 1, entry.length() - 1, 10);
    }

    /** Returns the form field key for a name: the list key for an entry, otherwise the name itself. */
    public static String field(String name) {
        Matcher entry = ENTRY.matcher(name);
        return entry.matches() ? entry.group(1) : name;
    }

    /** Returns the case's personal fields that have a value, by field key. */
    public Map<String, Opened> of(String caseNumber) {
        return opened(caseNumber, rows(caseNumber), keys);
    }

    /** Decrypts the given rows, which may be historical. Values erased since then stay unreadable. */
    public static Map<String, Opened> opened(String caseNumber, List<Stored> rows, PersonKeys keys) {
        Map<String, Opened> opened = new HashMap<>();
        Map<String, SortedMap<Integer, Opened>> lists = new HashMap<>();
        for (Stored row : rows) {
            Matcher entry = ENTRY.matcher(row.field());
            Opened value = open(caseNumber, row, keys);
            if (value.isRemoved()) {
                continue;
            }
            if (!entry.matches()) {
                opened.put(row.field(), value);
            } else {
                lists.computeIfAbsent(entry.group(1), list -> new TreeMap<>())
                        .put(Integer.valueOf(entry.group(2)), value);
            }
        }
        lists.forEach((list, entries) -> opened.put(list, Opened.list(entries)));
        return opened;
    }

    /** Returns every row of a case, with list entries listed separately, including removed ones. */
    public List<Kept> kept(String caseNumber) {
        return rows(caseNumber).stream()
                .map(row -> new Kept(row.field(), row.personId(), open(caseNumber, row, keys)))
                .toList();
    }

    /** Returns whether a field has a readable value, and can therefore be cleared. */
    public boolean holds(String caseNumber, String field) {
        return Optional.ofNullable(of(caseNumber).get(field))
                .flatMap(Opened::value)
                .isPresent();
    }

    /**
     * Returns every slot ever used in a list of persons. A removed entry is an empty string encrypted with its former
     * subject's key.
     */
    public SortedMap<Integer, Opened> places(String caseNumber, String list) {
        SortedMap<Integer, Opened> places = new TreeMap<>();
        for (Stored row : rows(caseNumber)) {
            Matcher entry = ENTRY.matcher(row.field());
            if (entry.matches() && entry.group(1).equals(list)) {
                places.put(Integer.valueOf(entry.group(2)), open(caseNumber, row, keys));
            }
        }
        return places;
    }

    private List<Stored> rows(String caseNumber) {
        return Sql.ask(
                connection,
                "select FIELD_, PERSON_ID_, CIPHERTEXT_ from CH_FIELD where CASE_NUMBER_ = ?",
                row -> new Stored(row.getString(1), row.getString(2), row.getBytes(3)),
                caseNumber);
    }

    private static Opened open(String caseNumber, Stored row, PersonKeys keys) {
        Optional<String> value = keys.find(row.personId())
                .flatMap(key -> FieldSeal.open(key, caseNumber, row.field(), row.ciphertext()));
        return new Opened(value, value.isEmpty() && keys.erased(row.personId()), Collections.emptySortedMap());
    }
}
