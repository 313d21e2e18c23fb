package org.chancery.startup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import org.chancery.engine.api.StartupException;
import org.springframework.core.env.Environment;
import org.springframework.core.env.Profiles;

/**
 * The mode of a data directory, fixed on first start and stored in its {@code purpose} file. Demo passwords are public,
 * so demo mode must never open a production directory, and a demo log must never be continued in production.
 */
public enum DataDirectoryMode {
    DEMO,
    PRODUCTION;

    private static final String FILE = "purpose";

    public static DataDirectoryMode of(Environment environment) {
        return environment.acceptsProfiles(Profiles.of("demo")) ? DEMO : PRODUCTION;
    }

    /** Thrown if the directory has a different mode; nothing was changed. */
    public static final class MismatchException extends StartupException {

        private MismatchException(String problem, String advice) {
            super(problem + " Nothing was started or changed. " + advice);
        }
    }

    /**
     * Checks the directory's mode, or stores it if none is set yet.
     *
     * @throws MismatchException if the directory has a different mode
     * @throws DataDirectory.UnusableException if the mode file cannot be read or written
     */
    public static void checkOrInitialize(Path directory, DataDirectoryMode requested) {
        Optional<DataDirectoryMode> stored = read(directory);
        requireSame(directory, stored.orElse(requested), requested);
        if (stored.isEmpty()) {
            write(directory, requested);
        }
    }

    /** @throws MismatchException if the modes differ */
    public static void requireSame(Path directory, DataDirectoryMode found, DataDirectoryMode requested) {
        if (found != requested) {
            if (requested == DEMO) {
                throw new MismatchException(
                        "The demo profile lets anyone sign in with a published password, and " + directory
                                + " was created without the demo profile.",
                        "Start it with SPRING_PROFILES_ACTIVE=prod, or choose another directory with --data.");
            }
            throw new MismatchException(
                    "The data directory " + directory
                            + " was created in demo mode, in which anyone could sign in as any user.",
                    "Choose another directory with --data, or start it with the demo profile.");
        }
    }

    /** Returns the stored mode, or empty for a new directory. */
    public static Optional<DataDirectoryMode> read(Path directory) {
        Path file = directory.resolve(FILE);
        try {
            if (!Files.exists(file)) {
                return Optional.empty();
            }
            String code = Files.readString(file).strip();
            return Optional.of(Arrays.stream(values())
                    .filter(mode -> mode.code().equals(code))
                    .findFirst()
                    .orElseThrow(() -> new MismatchException(
                            file + " does not contain a valid mode.",
                            "It must contain 'demo' or 'production': correct it and start again.")));
        } catch (IOException e) {
            throw new DataDirectory.UnusableException(directory, e);
        }
    }

    /** Returns whether the directory is marked for production. */
    public static boolean isProduction(Path directory) {
        return read(directory).equals(Optional.of(PRODUCTION));
    }

    /** Writes a temporary file and renames it, so that a crash cannot leave an empty file. */
    private static void write(Path directory, DataDirectoryMode mode) {
        try {
            Path temporary = directory.resolve(FILE + ".new");
            Files.writeString(temporary, mode.code() + "\n");
            Files.move(temporary, directory.resolve(FILE), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new DataDirectory.UnusableException(directory, e);
        }
    }

    private String code() {
        return name().toLowerCase(Locale.ROOT);
    }
}
