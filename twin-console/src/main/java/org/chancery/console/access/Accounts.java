package org.chancery.console.access;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.exc.ValueInstantiationException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores user accounts in the owner-only file {@code accounts.json} in the data directory. Accounts are separate from
 * the ledger and the engine, which hold only pseudonyms. Thread-safe.
 */
public final class Accounts {

    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES) // reject misspelt fields
            .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES) // a missing demo flag means false
            .build();

    private final Path file;
    private final Map<String, Account> byName = new ConcurrentHashMap<>();
    private final Map<String, Account> byPerson = new ConcurrentHashMap<>();
    private volatile Function<String, Optional<Account>> guests = person -> Optional.empty();

    /** Thrown if the file cannot be read or parsed. */
    public static final class Unusable extends RuntimeException {

        private static final long serialVersionUID = 1;

        private Unusable(Path file, String why, Throwable cause) {
            super(
                    "The accounts in " + file + " cannot be used: " + why
                            + ". Nothing was started or changed; correct the file and start again.",
                    cause);
        }
    }

    /** @throws Unusable if the file exists but cannot be read or parsed; the message gives the file, line and error */
    public Accounts(Path dataFolder) {
        this.file = dataFolder.resolve("accounts.json");
        if (Files.exists(file)) {
            for (Account account : read()) {
                if (byName.containsKey(key(account.username()))) {
                    throw new Unusable(file, "two accounts are named '" + account.username() + "'", null);
                }
                if (bySubject(account.providerSubject()).isPresent()) {
                    throw new Unusable(
                            file, "'" + account.username() + "' has another account's providerSubject", null);
                }
                index(account);
            }
        }
    }

    public Optional<Account> byName(String username) {
        return Optional.ofNullable(byName.get(key(username)));
    }

    /** Returns the account that the operator linked to this identity provider subject. */
    Optional<Account> bySubject(String subject) {
        return subject.isEmpty()
                ? Optional.empty()
                : linked().filter(account -> account.providerSubject().equals(subject))
                        .findFirst();
    }

    Stream<Account> linked() {
        return byName.values().stream()
                .filter(account -> !account.providerSubject().isEmpty());
    }

    /** Returns all accounts in the file, unordered. */
    public List<Account> all() {
        return List.copyOf(byName.values());
    }

    /** Finds a local account, or a federated account as of its last login. */
    public Optional<Account> byPerson(String personId) {
        return ofFile(personId).or(() -> guests.apply(personId));
    }

    Optional<Account> ofFile(String personId) {
        return Optional.ofNullable(byPerson.get(personId));
    }

    /** @param guests finds federated accounts by pseudonym; they cannot be found by user name */
    void knowGuests(Function<String, Optional<Account>> guests) {
        this.guests = guests;
    }

    public boolean isEmpty() {
        return byName.isEmpty();
    }

    /** Adds or replaces accounts by user name and writes the file before returning. */
    public synchronized void put(Collection<Account> accounts) {
        accounts.forEach(this::index);
        write(List.copyOf(byName.values()));
    }

    /**
     * Removes the display names of erased persons from memory and from the file. The file is reread to preserve any
     * edits made since start-up.
     *
     * @param erased tests whether the person with a pseudonym was erased
     * @return the number of accounts changed
     * @throws Unusable if the file cannot be read or parsed; it is left unchanged
     */
    public synchronized int forgetNames(Predicate<String> erased) {
        Predicate<Account> named = account -> !account.names().isEmpty() && erased.test(account.personId());
        byName.values().stream().filter(named).map(Account::unnamed).forEach(this::index);
        if (!Files.exists(file)) {
            return 0;
        }
        List<Account> written = List.of(read());
        int found = (int) written.stream().filter(named).count();
        if (found > 0) {
            write(written.stream()
                    .map(account -> named.test(account) ? account.unnamed() : account)
                    .toList());
        }
        return found;
    }

    private void index(Account account) {
        byName.put(key(account.username()), account);
        byPerson.put(account.personId(), account);
    }

    private static String key(String username) {
        return username.strip().toLowerCase(Locale.ROOT);
    }

    private Account[] read() {
        try {
            Account[] accounts = JSON.readValue(Files.readString(file), Account[].class);
            if (accounts == null || Arrays.asList(accounts).contains(null)) {
                throw new Unusable(file, "it contains 'null' instead of an account", null);
            }
            return accounts;
        } catch (AccessDeniedException e) {
            throw new Unusable(file, "this user may not read it", e);
        } catch (CharacterCodingException e) {
            throw new Unusable(file, "it is not written in UTF-8", e);
        } catch (IOException e) {
            throw new Unusable(file, e.getMessage(), e);
        } catch (JacksonException e) {
            throw new Unusable(file, fault(e), e);
        }
    }

    /** Describes the error and its location without class names. Quotes field names but never values. */
    private static String fault(JacksonException e) {
        TokenStreamLocation place = e.getLocation();
        String where = place == null ? "" : "line " + place.getLineNr() + ", column " + place.getColumnNr() + ": ";
        String member = e instanceof DatabindException bound && !bound.getPath().isEmpty()
                ? Optional.ofNullable(bound.getPath().getLast().getPropertyName())
                        .orElse("")
                : "";
        return where
                + switch (e) {
                    case UnrecognizedPropertyException unknown ->
                        "an account has the unknown field '" + unknown.getPropertyName() + "'";
                    case ValueInstantiationException incomplete ->
                        incomplete.getCause().getMessage();
                    case DatabindException wrong
                    when !member.isEmpty() ->
                        "the value of '" + member + "' has the wrong type or is not an allowed value";
                    case DatabindException wrong -> "it is not a list of accounts";
                    default -> e.getOriginalMessage().lines().findFirst().orElse("it is not JSON");
                };
    }

    /** Writes a temporary file and renames it, so that a crash leaves either the old or the new list. */
    private void write(List<Account> accounts) {
        try {
            Files.createDirectories(file.getParent());
            Path fresh = file.resolveSibling(file.getFileName() + ".new");
            Files.deleteIfExists(fresh);
            boolean posix = Files.getFileStore(file.getParent()).supportsFileAttributeView("posix");
            if (posix) {
                Files.createFile(
                        fresh, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            }
            Files.writeString(fresh, JSON.writerWithDefaultPrettyPrinter().writeValueAsString(accounts));
            Files.move(fresh, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }
}
