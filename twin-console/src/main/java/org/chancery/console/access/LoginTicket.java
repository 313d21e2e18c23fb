package org.chancery.console.access;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.UUID;
import org.chancery.engine.Logins.Way;
import org.chancery.ledger.GroupCipher;
import org.chancery.ledger.LedgerException;

/**
 * Who is signed in, as the browser carries it from node to node: sealed for the group, so that every node can read it and
 * nobody else can read or make it.
 *
 * @param login names this log-in, through whatever nodes it goes
 * @param account digest of what the log-in rested on, see {@link LoginTickets}, and after a space the id of its passkey:
 *     a release that would not look whether that was removed takes no such ticket
 * @param active when the person last did something, to the minute
 * @param began when they signed in
 * @param guest their whole account if they are one of the {@link Guests}, else empty
 */
record LoginTicket(UUID login, String username, String account, Instant active, Instant began, Way way, String guest) {

    /** Stands where parts of records have their record's id, so that neither passes for the other. */
    private static final UUID PLACE = UUID.nameUUIDFromBytes("chancery log-in".getBytes(StandardCharsets.UTF_8));

    /** What of its account it rested on. */
    String basis() {
        return account.split(" ")[0];
    }

    /** The id of the one with which it began. */
    Optional<String> passkey() {
        return Arrays.stream(account.split(" ")).skip(1).findFirst();
    }

    String sealed(GroupCipher cipher) {
        String text = String.join(
                "\n",
                login.toString(),
                String.valueOf(active.toEpochMilli()),
                account,
                username,
                String.valueOf(began.toEpochMilli()),
                way.name(),
                guest);
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(cipher.seal(PLACE, text.getBytes(StandardCharsets.UTF_8)));
    }

    /** Whether only those who are nodes now can have made it. */
    static boolean isNewest(GroupCipher cipher, String sealed) {
        try {
            return cipher.isNewest(Base64.getUrlDecoder().decode(sealed));
        } catch (IllegalArgumentException forged) {
            return false;
        }
    }

    /** Empty if this group never sealed it so. */
    static Optional<LoginTicket> open(GroupCipher cipher, String sealed) {
        try {
            String text = new String(cipher.open(PLACE, Base64.getUrlDecoder().decode(sealed)), StandardCharsets.UTF_8);
            String[] parts = text.split("\n", 7);
            boolean whole = parts.length == 7; // those of the last release end with the name
            return Optional.of(new LoginTicket(
                    UUID.fromString(parts[0]),
                    parts[3],
                    parts[2],
                    Instant.ofEpochMilli(Long.parseLong(parts[1])),
                    Instant.ofEpochMilli(Long.parseLong(parts[whole ? 4 : 1])),
                    whole ? Way.valueOf(parts[5]) : Way.PASSWORD,
                    whole ? parts[6] : ""));
        } catch (IllegalArgumentException | LedgerException.Unreadable forged) {
            return Optional.empty();
        }
    }
}
