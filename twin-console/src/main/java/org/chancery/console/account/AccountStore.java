package org.chancery.console.account;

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
import org.chancery.engine.StartupException;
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
public final class AccountStore {

    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES) // reject misspelt fields
            .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES) // a missing demo flag means false
            .build();

    private final Path file;
    private final Map<String, UserAccount> byName = new ConcurrentHashMap<>();
    private final Map<String, UserAccount> byPerson = new ConcurrentHashMap<>();
    private volatile Function<String, Optional<UserAccount>> federatedLookup = person -> Optional.empty();

    /** Thrown if the file cannot be read or parsed. */
    public static final class InvalidFileException extends StartupException {

        private InvalidFileException(Path file, String reason, Throwable cause) {
            super(
                    "The accounts in " + file + " cannot be used: " + reason
                            + ". Nothing was started or changed; correct the file and start again.",
                    cause);
        }
    }

    /**
     * @throws InvalidFileException if the file exists but cannot be read or parsed; the message gives the file, line
     *     and error
     */
    public AccountStore(Path dataDirectory) {
        this.file = dataDirectory.resolve("accounts.json");
        if (Files.exists(file)) {
            for (UserAccount account : read()) {
                if (byName.containsKey(key(account.username()))) {
                    throw new InvalidFileException(file, "two accounts are named '" + account.username() + "'", null);
                }
                if (findBySubject(account.providerSubject()).isPresent()) {
                    throw new InvalidFileException(
                            file, "'" + account.username() + "' has another account's providerSubject", null);
                }
                index(account);
            }
        }
    }

    public Optional<UserAccount> findByUsername(String username) {
        return Optional.ofNullable(byName.get(key(username)));
    }

    /** Returns the account that the operator linked to this identity provider subject. */
    public Optional<UserAccount> findBySubject(String subject) {
        return subject.isEmpty()
                ? Optional.empty()
                : linkedAccounts()
                        .filter(account -> account.providerSubject().equals(subject))
                        .findFirst();
    }

    public Stream<UserAccount> linkedAccounts() {
        return byName.values().stream()
                .filter(account -> !account.providerSubject().isEmpty());
    }

    /** Returns all accounts in the file, unordered. */
    public List<UserAccount> all() {
        return List.copyOf(byName.values());
    }

    /** Finds a local account, or a federated account as of its last login. */
    public Optional<UserAccount> findByPersonId(String personId) {
        return findLocal(personId).or(() -> federatedLookup.apply(personId));
    }

    public Optional<UserAccount> findLocal(String personId) {
        return Optional.ofNullable(byPerson.get(personId));
    }

    /** @param federatedLookup finds federated accounts by pseudonym; they cannot be found by user name */
    public void setFederatedLookup(Function<String, Optional<UserAccount>> federatedLookup) {
        this.federatedLookup = federatedLookup;
    }

    public boolean isEmpty() {
        return byName.isEmpty();
    }

    /** Adds or replaces accounts by user name and writes the file before returning. */
    public synchronized void put(Collection<UserAccount> accounts) {
        accounts.forEach(this::index);
        write(List.copyOf(byName.values()));
    }

    /**
     * Removes the display names of erased persons from memory and from the file. The file is reread to preserve any
     * edits made since start-up.
     *
     * @param erased tests whether the person with a pseudonym was erased
     * @return the number of accounts changed
     * @throws InvalidFileException if the file cannot be read or parsed; it is left unchanged
     */
    public synchronized int eraseNames(Predicate<String> erased) {
        Predicate<UserAccount> needsErasure = account -> !account.names().isEmpty() && erased.test(account.personId());
        byName.values().stream()
                .filter(needsErasure)
                .map(UserAccount::withoutNames)
                .forEach(this::index);
        if (!Files.exists(file)) {
            return 0;
        }
        List<UserAccount> stored = List.of(read());
        int found = (int) stored.stream().filter(needsErasure).count();
        if (found > 0) {
            write(stored.stream()
                    .map(account -> needsErasure.test(account) ? account.withoutNames() : account)
                    .toList());
        }
        return found;
    }

    private void index(UserAccount account) {
        byName.put(key(account.username()), account);
        byPerson.put(account.personId(), account);
    }

    private static String key(String username) {
        return username.strip().toLowerCase(Locale.ROOT);
    }

    private UserAccount[] read() {
        try {
            UserAccount[] accounts = JSON.readValue(Files.readString(file), UserAccount[].class);
            if (accounts == null || Arrays.asList(accounts).contains(null)) {
                throw new InvalidFileException(file, "it contains 'null' instead of an account", null);
            }
            return accounts;
        } catch (AccessDeniedException e) {
            throw new InvalidFileException(file, "this user may not read it", e);
        } catch (CharacterCodingException e) {
            throw new InvalidFileException(file, "it is not written in UTF-8", e);
        } catch (IOException e) {
            throw new InvalidFileException(file, e.getMessage(), e);
        } catch (JacksonException e) {
            throw new InvalidFileException(file, describeError(e), e);
        }
    }

    /** Describes the error and its location without class names. Quotes field names but never values. */
    private static String describeError(JacksonException e) {
        TokenStreamLocation location = e.getLocation();
        String where =
                location == null ? "" : "line " + location.getLineNr() + ", column " + location.getColumnNr() + ": ";
        String field = e instanceof DatabindException bound && !bound.getPath().isEmpty()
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
                    when !field.isEmpty() ->
                        "the value of '" + field + "' has the wrong type or is not an allowed value";
                    case DatabindException wrong -> "it is not a list of accounts";
                    default -> e.getOriginalMessage().lines().findFirst().orElse("it is not JSON");
                };
    }

    /** Writes a temporary file and renames it, so that a crash leaves either the old or the new list. */
    private void write(List<UserAccount> accounts) {
        try {
            Files.createDirectories(file.getParent());
            Path temporary = file.resolveSibling(file.getFileName() + ".new");
            Files.deleteIfExists(temporary);
            boolean posix = Files.getFileStore(file.getParent()).supportsFileAttributeView("posix");
            if (posix) {
                Files.createFile(
                        temporary, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            }
            Files.writeString(temporary, JSON.writerWithDefaultPrettyPrinter().writeValueAsString(accounts));
            Files.move(temporary, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }
}
