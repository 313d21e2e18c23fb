package org.chancery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import org.chancery.console.access.Account;
import org.chancery.console.access.Accounts;
import org.springframework.core.env.Environment;
import org.springframework.core.env.Profiles;

/**
 * The mode of a data directory, fixed on first start and stored in its {@code purpose} file. Demo passwords are public,
 * so demo mode must never open a production directory, and a demo log must never be continued in production.
 */
enum Purpose {
    DEMO,
    PRODUCTION;

    private static final String FILE = "purpose";

    static Purpose of(Environment environment) {
        return environment.acceptsProfiles(Profiles.of("demo")) ? DEMO : PRODUCTION;
    }

    /** Thrown if the directory has a different mode; nothing was changed. */
    static final class Mixed extends RuntimeException {
        private static final long serialVersionUID = 1;

        private Mixed(String what, String next) {
            super(what + " Nothing was started or changed. " + next);
        }
    }

    /**
     * Checks the directory's mode, or stores it if none is set yet.
     *
     * @param accounts the accounts in the directory
     * @throws Mixed if the directory has a different mode
     * @throws DataFolder.Unusable if the mode file cannot be read or written
     */
    static void settle(Path folder, Purpose wanted, Accounts accounts) {
        Optional<Purpose> marked = read(folder);
        Purpose found = marked.orElseGet(() -> byAccounts(accounts).orElse(wanted));
        if (wanted == DEMO) {
            accounts.all().stream()
                    .filter(account -> !account.demo())
                    .map(Account::username)
                    .sorted()
                    .findFirst()
                    .ifPresent(real -> refuseDemo(
                            folder,
                            "its accounts.json holds accounts of real people ('" + real
                                    + "' is not marked as a demo account)"));
        }
        if (found != wanted) {
            if (wanted == DEMO) {
                refuseDemo(folder, "it was created without the demo profile");
            }
            throw new Mixed(
                    "The data directory " + folder
                            + " was created in demo mode, in which anyone could sign in as any user.",
                    "Choose another directory with --data, or start it with the demo profile.");
        }
        if (marked.isEmpty()) {
            write(folder, wanted);
        }
    }

    /** Infers the mode of a directory that predates the mode file. */
    private static Optional<Purpose> byAccounts(Accounts accounts) {
        return accounts.isEmpty()
                ? Optional.empty()
                : Optional.of(accounts.all().stream().allMatch(Account::demo) ? DEMO : PRODUCTION);
    }

    private static void refuseDemo(Path folder, String why) {
        throw new Mixed(
                "The demo profile, the default for 'run', lets anyone sign in with a published password, and "
                        + folder + " is not a demo directory: " + why + ".",
                "Start it with SPRING_PROFILES_ACTIVE=prod, or choose another directory with --data.");
    }

    private static Optional<Purpose> read(Path folder) {
        Path file = folder.resolve(FILE);
        try {
            if (!Files.exists(file)) {
                return Optional.empty();
            }
            String word = Files.readString(file).strip();
            return Optional.of(Arrays.stream(values())
                    .filter(purpose -> purpose.word().equals(word))
                    .findFirst()
                    .orElseThrow(() -> new Mixed(
                            file + " does not contain a valid mode.",
                            "It must contain 'demo' or 'production': correct it and start again.")));
        } catch (IOException e) {
            throw new DataFolder.Unusable(folder, e);
        }
    }

    /** Writes a temporary file and renames it, so that a crash cannot leave an empty file. */
    private static void write(Path folder, Purpose purpose) {
        try {
            Path fresh = folder.resolve(FILE + ".new");
            Files.writeString(fresh, purpose.word() + "\n");
            Files.move(fresh, folder.resolve(FILE), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new DataFolder.Unusable(folder, e);
        }
    }

    private String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
