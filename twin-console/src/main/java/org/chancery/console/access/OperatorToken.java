package org.chancery.console.access;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;

/** The bearer token with which monitoring tools read a node's metrics and health details. */
public final class OperatorToken {

    private static final int BYTES = 32;
    private static final int SHORTEST = 20;

    private final byte[] token;

    private OperatorToken(byte[] token) {
        this.token = token;
    }

    /** Thrown if the file cannot be read or created, or contains no token. */
    public static final class Unusable extends RuntimeException {
        private static final long serialVersionUID = 1;

        private Unusable(Path file, String why, IOException cause) {
            super("The operator's token in " + file + " cannot be used: " + why
                    + ". Correct the file, or delete it if it is in the data directory, and start again.");
            initCause(cause);
        }
    }

    /**
     * Reads a token from the first line of a file.
     *
     * @param made whether to create an owner-only file if it is missing
     * @throws Unusable if there is no token of at least 20 characters
     */
    public static OperatorToken in(Path file, boolean made) {
        try {
            if (made && Files.notExists(file)) {
                make(file);
            }
            String first = Files.readString(file).lines().findFirst().orElse("").strip();
            if (first.length() < SHORTEST) {
                throw new Unusable(file, "its first line has fewer than " + SHORTEST + " characters", null);
            }
            return new OperatorToken(first.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new Unusable(file, e.toString(), e);
        }
    }

    private static void make(Path file) throws IOException {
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
    boolean is(String shown) {
        return MessageDigest.isEqual(token, shown.getBytes(StandardCharsets.UTF_8));
    }
}
