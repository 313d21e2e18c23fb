package org.chancery.ledger.raft.keyadmin;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Collectors;
import org.chancery.ledger.FileErrorMessages;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.log.FileSigningKey;
import org.chancery.ledger.verify.KeyEvent;
import org.chancery.ledger.verify.KeyOfficers;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.VerifierKey;

/**
 * The officers' authorisation of a log key change; creates entries signed by them.
 *
 * <p>Each officer signs {@link KeyEvent#signingText} with Ed25519. The officers are listed in {@code officers.vkey};
 * see {@link KeyOfficers}.
 */
final class KeyChangeAuthorization {

    /** Key store alias of an officer's key. */
    static final String ROLE = "officer";

    private static final int VERSION = 3;

    private final String origin;
    private final List<FileSigningKey> signatories;

    private KeyChangeAuthorization(String origin, List<FileSigningKey> signatories) {
        this.origin = origin;
        this.signatories = signatories;
    }

    /**
     * @param required number of distinct officers required
     * @throws LedgerException.Unavailable if there are too few, or one is not an active officer
     */
    static KeyChangeAuthorization of(
            String origin, Path officersFile, List<LogKeyAdmin.Officer> officers, int required) {
        List<VerifierKey> active = activeOfficers(officersFile);
        List<FileSigningKey> signatories = new ArrayList<>();
        for (LogKeyAdmin.Officer officer : officers) {
            if (!Files.exists(officer.file())) {
                throw rejection("there is no key in " + officer.file());
            }
            requireValidName(officer.name());
            FileSigningKey key = FileSigningKey.open(officer.file(), ROLE, officer.name());
            if (!active.contains(key.verifierKey())) {
                throw rejection("the key of " + officer.name() + " is not in " + officersFile);
            }
            if (signatories.stream().anyMatch(other -> other.name().equals(officer.name()))) {
                throw rejection(officer.name() + " is named twice");
            }
            signatories.add(key);
        }
        if (signatories.size() < required) {
            throw rejection(required + " different officers must authorise it, and " + signatories.size() + " did");
        }
        return new KeyChangeAuthorization(origin, List.copyOf(signatories));
    }

    /**
     * Validates an officer's name, which is written into the JSON record unescaped.
     *
     * @throws LedgerException.Unavailable if it would need escaping
     */
    static void requireValidName(String name) {
        if (name.contains("\"") || name.contains("\\")) {
            throw rejection("an officer's name must not contain quotation marks or backslashes: " + name);
        }
    }

    /**
     * Creates the entry for these events. Its id is derived from the events and officers, so retries are deduplicated.
     *
     * @param conflictIndex index of a different entry with that id; negative if there is none
     */
    LedgerEntry entry(List<KeyEvent> events, String node, long term, Instant at, long conflictIndex) {
        String transitions = KeyEvent.json(events);
        String signedText = KeyEvent.signingText(origin, events);
        String authority = signatories.stream()
                .map(one -> "{\"key\":\"" + one.verifierKey().text() + "\",\"signature\":\""
                        + Base64.getEncoder().encodeToString(one.sign(signedText.getBytes(StandardCharsets.UTF_8)))
                        + "\"}")
                .collect(Collectors.joining(",", "[", "]"));
        // Include the signatures, or a compromised member could predict the id and claim it first.
        UUID id = UUID.nameUUIDFromBytes(
                (signedText + authority + (conflictIndex < 0 ? "" : conflictIndex)).getBytes(StandardCharsets.UTF_8));
        String record = "{\"authority\":" + authority + ",\"id\":\"" + encodeId(id) + "\",\"kind\":\"" + KeyEvent.KIND
                + "\",\"node\":\"" + node + "\",\"term\":" + term + ",\"time\":\"" + at.truncatedTo(ChronoUnit.MILLIS)
                + "\",\"transitions\":" + transitions + ",\"v\":" + VERSION + "}";
        return new LedgerEntry(id, record.getBytes(StandardCharsets.UTF_8), new byte[0]);
    }

    /** Encodes an id as in all records: its 16 bytes in base64url. */
    private static String encodeId(UUID id) {
        byte[] bytes = ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(id.getMostSignificantBits())
                .putLong(id.getLeastSignificantBits())
                .array();
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** Returns the active officers. Former officers stay in the file so that their past changes verify. */
    private static List<VerifierKey> activeOfficers(Path file) {
        try {
            if (Files.exists(file)) {
                return KeyOfficers.parse(Files.readString(file)).all().stream()
                        .filter(KeyOfficers.Officer::isActive)
                        .map(KeyOfficers.Officer::key)
                        .toList();
            }
        } catch (IOException e) {
            throw rejection(file + " cannot be read: " + FileErrorMessages.reason(e, Locale.ENGLISH));
        } catch (MalformedTextException e) {
            throw rejection(file + " cannot be read: its line " + e.line()
                    + " is not an officer's verifier key or is a duplicate, or the file lists no officer");
        }
        throw rejection("no officers are configured: put their verifier keys into " + file + ", one per line");
    }

    static LedgerException.Unavailable rejection(String reason) {
        return new LedgerException.Unavailable("The key was not changed: " + reason + ".");
    }
}
