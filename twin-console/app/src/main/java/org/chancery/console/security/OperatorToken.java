package org.chancery.console.security;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import org.chancery.engine.api.StartupException;

/** The bearer token with which monitoring tools read a node's metrics and health details. */
public final class OperatorToken {

    private static final int BYTES = 32;
    private static final int MIN_LENGTH = 20;

    private final byte[] token;

    private OperatorToken(byte[] token) {
        this.token = token;
    }

    /** Thrown if the file cannot be read or created, or contains no token. */
    public static final class InvalidFileException extends StartupException {

        private InvalidFileException(Path file, String reason, IOException cause) {
            super("The operator's token in " + file + " cannot be used: " + reason
                    + ". Correct the file, or delete it if it is in the data directory, and start again.");
            initCause(cause);
        }
    }

    /**
     * Reads a token from the first line of a file.
     *
     * @param createIfMissing whether to create an owner-only file if it is missing
     * @throws InvalidFileException if there is no token of at least 20 characters
     */
    public static OperatorToken load(Path file, boolean createIfMissing) {
        try {
            if (createIfMissing && Files.notExists(file)) {
                generate(file);
            }
            String first = Files.readString(file).lines().findFirst().orElse("").strip();
            if (first.length() < MIN_LENGTH) {
                throw new InvalidFileException(
                        file, "its first line has fewer than " + MIN_LENGTH + " characters", null);
            }
            return new OperatorToken(first.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new InvalidFileException(file, e.toString(), e);
        }
    }

    private static void generate(Path file) throws IOException {
        byte[] secret = new byte[BYTES];
        new SecureRandom().nextBytes(secret);
        boolean posix = file.getFileSystem().supportedFileAttributeViews().contains("posix");
        Files.createFile(
                file,
                posix
                        ? new FileAttribute<?>[] {
                            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
                        }
                        : new FileAttribute<?>[0]);
        Files.writeString(file, Base64.getUrlEncoder().withoutPadding().encodeToString(secret) + "\n");
    }

    /** Compares in constant time. */
    boolean matches(String candidate) {
        return MessageDigest.isEqual(token, candidate.getBytes(StandardCharsets.UTF_8));
    }
}
