package org.chancery.engine.account;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.SecurityNotice;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.account.UserAccount.Credentials;
import org.chancery.engine.api.account.UserAccount.Profile;
import org.chancery.engine.api.crypto.AesGcm;
import org.chancery.engine.gate.ActiveSchemaVersion;
import org.chancery.engine.rowimage.SchemaModules;
import org.chancery.engine.rowimage.SchemaVersions;
import org.chancery.engine.spi.cases.OwnedRows;
import org.chancery.engine.spi.privacy.PersonalFieldCipher;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.MemberScope;
import org.chancery.ledger.Sha256;
import org.chancery.ledger.SubjectKeyStore;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/**
 * Accesses {@code CH_ACCOUNT}. An account is encrypted with a key of its own, and its profile also with the person's key,
 * so that erasing either makes the profile unreadable.
 *
 * <p>On a shared ledger, an account's credentials are also encrypted with its organisation's secret, and other
 * organisations read them as empty. Validation keeps those from writing its row, whose {@code ORG_} says whose it is.
 *
 * <p>Names are indexed only in memory: a stored hash would stay in the ledger and identify an erased user. Thread-safe,
 * provided that transactions that write are serialised and look up names before their first write.
 */
final class AccountRepository {

    private static final ObjectMapper JSON = JsonMapper.builderWithJackson2Defaults()
            .changeDefaultVisibility(visible -> visible.withIsGetterVisibility(Visibility.NONE))
            .build();
    private static final Profile NO_PROFILE = Profile.unverified(Map.of());
    private static final Credentials NO_CREDENTIALS = Credentials.ofPassword("");
    private static final String DEPARTMENT = "coalesce(ORG_, " + OwnedRows.staffDepartment("PERSON_") + ", 'public')";
    private static final int INDEX_BATCH_SIZE = 1_000;
    private static final int MAX_NOTICES = 20;

    /** The category of a row, which is readable without its key. */
    enum RowState {
        CITIZEN,
        MANAGED,
        ERASING,
        ERASED
    }

    /**
     * @param credentials encrypted with the organisation's secret; {@code null} if they are in the account
     * @param notices newest first
     */
    private record StoredAccount(
            UserAccount account,
            byte[] profile,
            @JsonInclude(JsonInclude.Include.NON_NULL) byte[] credentials,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<SecurityNotice> notices) {

        StoredAccount {
            notices = notices == null ? List.of() : notices;
        }
    }

    /** The accounts with unsent notices among some changed rows, and the position of the last of those rows. */
    record UnsentNotices(List<String> personIds, long sequence) {}

    /** @param department empty if release 1.0.0 has written the row */
    private record AccountRow(String personId, long sequence, byte[] ciphertext, Optional<String> department) {}

    private final SubjectKeyStore keys;
    private final Ledger ledger;
    /** Several organisations may use one name. */
    private final Map<Long, List<String>> personsByAlias = new ConcurrentHashMap<>();

    private long indexedSequence;

    AccountRepository(SubjectKeyStore keys, Ledger ledger) {
        this.ledger = ledger;
        this.keys = keys;
    }

    /** Creates the keys of new accounts. This waits for a quorum, so call it before the transaction. */
    void createKeys(List<String> personIds) {
        keys.createAll(personIds.stream()
                .flatMap(person -> Stream.of(person, accountKeyId(person)))
                .filter(id -> !keys.isErased(id))
                .toList());
    }

    void eraseKey(String personId) {
        keys.erase(accountKeyId(personId));
    }

    Optional<UserAccount> find(Connection connection, String personId) {
        return rows(connection, "PERSON_ = ?", personId).stream().findFirst().flatMap(this::decrypt);
    }

    /** Returns whether this node's organisation owns the account. */
    boolean isOwn(UserAccount account) {
        return ledger.memberScope().ownsDepartment(account.access().organisation());
    }

    MemberScope memberScope() {
        return ledger.memberScope();
    }

    List<UserAccount> findManaged(Connection connection) {
        return rows(connection, "STATE_ = ?", RowState.MANAGED).stream()
                .flatMap(row -> decrypt(row).stream())
                .sorted(Comparator.comparing(UserAccount::username))
                .toList();
    }

    List<String> findErasing(Connection connection) {
        return Jdbc.strings(
                connection,
                "select PERSON_ from CH_ACCOUNT where STATE_ = ?" + OwnedRows.andDepartment(connection, DEPARTMENT),
                RowState.ERASING);
    }

    boolean isErased(Connection connection, String personId) {
        return rows(connection, "PERSON_ = ?", personId).stream().anyMatch(row -> row.ciphertext().length == 0);
    }

    /** Returns whether the account or its user was erased, so that no profile can be stored for them. */
    boolean isUnusable(Connection connection, String personId) {
        return keys.isErased(personId) || isErased(connection, personId);
    }

    Optional<UserAccount> findByUsername(Connection connection, String username) {
        return findByAlias(connection, "user " + UserAccount.normalize(username));
    }

    Optional<UserAccount> findBySubject(Connection connection, String subject) {
        return findByAlias(connection, "subject " + subject);
    }

    /** Also finds an account for which the number is only reserved. */
    Optional<UserAccount> findByIdentifier(Connection connection, String identifier) {
        return findByAlias(connection, identifierAlias(identifier));
    }

    /** Ignores case, because registers take a check character "x" for "X". */
    private static String identifierAlias(String identifier) {
        return "identifier " + identifier.toUpperCase(Locale.ROOT);
    }

    private static List<String> aliases(UserAccount account) {
        return Stream.of(
                        "user " + account.username(),
                        "subject " + account.access().providerSubject(),
                        identifierAlias(account.profile().reservedIdentifier()))
                .filter(alias -> !alias.endsWith(" "))
                .toList();
    }

    /** Prefers this organisation's account, and finds no other organisation's but a citizen's. */
    private Optional<UserAccount> findByAlias(Connection connection, String alias) {
        return findIndexed(connection, alias).filter(this::isOwn).findFirst().or(() -> {
            updateIndex(connection);
            return findIndexed(connection, alias)
                    .filter(account -> isOwn(account) || account.access().isCitizen() && isVouchedFor(account))
                    .min(Comparator.comparing(account -> !isOwn(account)));
        });
    }

    private Stream<UserAccount> findIndexed(Connection connection, String alias) {
        return personsByAlias.getOrDefault(hash(alias), List.of()).stream()
                .flatMap(person -> find(connection, person).stream())
                .filter(account -> aliases(account).contains(alias));
    }

    private synchronized void updateIndex(Connection connection) {
        List<AccountRow> changed;
        do {
            changed = rowsAfter(connection, indexedSequence);
            for (AccountRow row : changed) {
                decrypt(row)
                        .ifPresent(account -> aliases(account)
                                .forEach(alias -> personsByAlias.merge(
                                        hash(alias),
                                        List.of(row.personId()),
                                        (known, added) -> Stream.concat(added.stream(), known.stream())
                                                .distinct()
                                                .toList())));
                indexedSequence = row.sequence();
            }
        } while (changed.size() == INDEX_BATCH_SIZE);
    }

    private static long hash(String alias) {
        return ByteBuffer.wrap(Sha256.of(alias)).getLong();
    }

    private static List<AccountRow> rowsAfter(Connection connection, long sequence) {
        return rows(
                connection,
                "SEQUENCE_ > ? order by SEQUENCE_ fetch first " + INDEX_BATCH_SIZE + " rows only",
                sequence);
    }

    List<SecurityNotice> findNotices(Connection connection, String personId) {
        return rows(connection, "PERSON_ = ?", personId).stream()
                .flatMap(row -> noticesOf(row).stream())
                .toList();
    }

    /** Reads the next batch of the rows that have changed since this position. */
    UnsentNotices findUnsentNotices(Connection connection, long sequence) {
        List<AccountRow> changed = rowsAfter(connection, sequence);
        return new UnsentNotices(
                changed.stream()
                        .filter(row -> !noticesOf(row).stream().allMatch(SecurityNotice::sent))
                        .filter(row -> decrypt(row).filter(this::isOwn).isPresent())
                        .map(AccountRow::personId)
                        .toList(),
                changed.isEmpty() ? sequence : changed.getLast().sequence());
    }

    private List<SecurityNotice> noticesOf(AccountRow row) {
        return decrypt(accountKeyId(row.personId()), row.ciphertext(), StoredAccount.class)
                .map(StoredAccount::notices)
                .orElse(List.of());
    }

    /** @param notices newest first; the oldest are dropped */
    void save(Connection connection, UserAccount account, List<SecurityNotice> notices) {
        String person = account.personId();
        byte[] profile = keys.isErased(person) ? new byte[0] : encrypt(person, account.profile());
        Optional<SecurityNotice> needed =
                notices.stream().filter(SecurityNotice::mayChangeUser).findFirst();
        List<SecurityNotice> kept = Stream.concat(
                        notices.stream().limit(MAX_NOTICES),
                        needed.filter(notice -> notices.indexOf(notice) >= MAX_NOTICES).stream())
                .toList();
        boolean managed =
                !account.access().isCitizen() || account.pendingChange().isPresent();
        StoredAccount stored = memberScope().isShared()
                ? new StoredAccount(
                        account.with(NO_PROFILE).with(NO_CREDENTIALS), profile, sealCredentials(account), kept)
                : new StoredAccount(account.with(NO_PROFILE), profile, null, kept);
        write(
                connection,
                person,
                account.access().organisation(),
                managed ? RowState.MANAGED : RowState.CITIZEN,
                encrypt(accountKeyId(person), stored));
    }

    private byte[] sealCredentials(UserAccount account) {
        return AesGcm.encrypt(
                ledger.consortium().orElseThrow().secret(),
                credentialsContext(account),
                JSON.writeValueAsBytes(account.credentials()));
    }

    /**
     * Returns the account with its credentials, if this organisation has stored them. After it has taken over a department,
     * nothing that the earlier owner has stored may let anyone sign in, or prove who they are.
     */
    private UserAccount withCredentials(StoredAccount stored, UserAccount account) {
        if (!isOwn(account)) {
            return account.with(NO_CREDENTIALS);
        }
        boolean inherited = memberScope()
                .wasHandedOver(
                        roster -> roster.ownerOfDepartment(account.access().organisation()));
        Optional<Credentials> credentials = stored.credentials() == null
                ? Optional.of(account.credentials()).filter(_ -> !inherited)
                : unseal(stored);
        if (credentials.isPresent() || !inherited) {
            return account.with(credentials.orElse(NO_CREDENTIALS));
        }
        boolean isPublic = account.access().organisation().equals(Actor.PUBLIC);
        return account.with(NO_CREDENTIALS)
                .with(account.profile().lowered())
                .withPendingChange(Optional.empty())
                .nextGeneration(account.access().withProviderSubject(""), account.enabled() && isPublic);
    }

    private Optional<Credentials> unseal(StoredAccount stored) {
        try {
            byte[] secret = ledger.consortium().orElseThrow().secret();
            return Optional.of(JSON.readValue(
                    AesGcm.decrypt(secret, credentialsContext(stored.account()), stored.credentials()),
                    Credentials.class));
        } catch (GeneralSecurityException otherSecret) {
            return Optional.empty();
        }
    }

    private static byte[] credentialsContext(UserAccount account) {
        return ("credentials of " + account.personId()).getBytes(StandardCharsets.UTF_8);
    }

    /** Removes the account's data. The row stays, so that sequence numbers are never reused. */
    void clear(Connection connection, String personId, RowState state) {
        String department =
                Jdbc.strings(connection, "select " + DEPARTMENT + " from CH_ACCOUNT where PERSON_ = ?", personId)
                        .stream()
                        .findFirst()
                        .orElse(Actor.PUBLIC);
        write(connection, personId, department, state, new byte[0]);
    }

    private void write(Connection connection, String personId, String department, RowState state, byte[] ciphertext) {
        List<Object> values = new ArrayList<>(List.of(
                Jdbc.number(connection, "select max(SEQUENCE_) from CH_ACCOUNT") + 1, state, ciphertext, personId));
        List<String> columns = new ArrayList<>(List.of("SEQUENCE_", "STATE_", "CIPHERTEXT_"));
        if (hasDepartments(connection)) {
            columns.addFirst("ORG_");
            values.addFirst(department);
        }
        String update = "update CH_ACCOUNT set " + String.join(" = ?, ", columns) + " = ? where PERSON_ = ?";
        if (Jdbc.update(connection, update, values.toArray()) == 0) {
            Jdbc.update(
                    connection,
                    "insert into CH_ACCOUNT (" + String.join(", ", columns) + ", PERSON_) values ("
                            + "?, ".repeat(columns.size()) + "?)",
                    values.toArray());
        }
    }

    private static boolean hasDepartments(Connection connection) {
        return ActiveSchemaVersion.of(connection, SchemaModules.CORE) > SchemaVersions.FIRST;
    }

    /** Returns accounts of staff whose rows lack their department. On a shared ledger, such a row would be the portal's. */
    List<UserAccount> findWithoutDepartment(Connection connection) {
        return hasDepartments(connection) && !memberScope().isShared()
                ? rows(
                                connection,
                                "STATE_ = ? and ORG_ is null fetch first " + INDEX_BATCH_SIZE + " rows only",
                                RowState.MANAGED)
                        .stream()
                        .flatMap(row -> decrypt(row).stream())
                        .toList()
                : List.of();
    }

    private static List<AccountRow> rows(Connection connection, String condition, Object value) {
        return Jdbc.query(
                connection,
                "select PERSON_, SEQUENCE_, CIPHERTEXT_, ORG_ from CH_ACCOUNT where " + condition,
                row -> new AccountRow(
                        row.getString(1), row.getLong(2), row.getBytes(3), Optional.ofNullable(row.getString(4))),
                value);
    }

    /** Ignores an account that claims another person or department than its row, which is all that validation sees. */
    private Optional<UserAccount> decrypt(AccountRow row) {
        try {
            Optional<UserAccount> account = decode(row);
            account.ifPresent(found -> List.of(aliases(found), found.actor(), found.username())); // none is null
            return account;
        } catch (NullPointerException | IllegalArgumentException incomplete) {
            if (memberScope().isShared()) {
                return Optional.empty();
            }
            throw incomplete;
        }
    }

    private Optional<UserAccount> decode(AccountRow row) {
        return decrypt(accountKeyId(row.personId()), row.ciphertext(), StoredAccount.class)
                .filter(stored -> stored.account().personId().equals(row.personId())
                        && (!memberScope().isShared()
                                || row.department()
                                        .orElse(Actor.PUBLIC)
                                        .equals(stored.account().access().organisation())))
                .map(stored -> withCredentials(
                        stored,
                        stored.account()
                                .with(decrypt(row.personId(), stored.profile(), Profile.class)
                                        .map(profile -> isVouchedFor(stored.account()) ? profile : profile.lowered())
                                        .orElse(NO_PROFILE))));
    }

    /** Only the portal verifies identities for other organisations. Any other could give its user a citizen's number. */
    private boolean isVouchedFor(UserAccount account) {
        return isOwn(account)
                || memberScope().shared().stream()
                        .allMatch(roster -> roster.ownerOfDepartment(
                                        account.access().organisation())
                                .equals(roster.portal()));
    }

    private <T> Optional<T> decrypt(String keyId, byte[] ciphertext, Class<T> type) {
        Optional<String> json =
                keys.findCached(keyId).flatMap(key -> PersonalFieldCipher.decrypt(key, keyId, "account", ciphertext));
        try {
            return json.isEmpty() ? Optional.empty() : Optional.of(JSON.readValue(json.get(), type));
        } catch (JacksonException e) { // omit the cause, whose message quotes the account
            if (memberScope().isShared()) {
                return Optional.empty(); // another organisation's row must not block every search
            }
            throw new EngineException.Failed("a stored account cannot be read", null);
        }
    }

    private byte[] encrypt(String keyId, Object value) {
        byte[] key = keys.find(keyId).orElseThrow(() -> new EngineException.NotCurrent(null));
        return PersonalFieldCipher.encrypt(
                        key, keyId, "account", JSON.valueToTree(value).toString())
                .ciphertext();
    }

    private static String accountKeyId(String personId) {
        return "account-of-" + personId;
    }
}
