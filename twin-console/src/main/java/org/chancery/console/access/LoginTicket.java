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
 * A sign-in that the browser presents to any node. It is encrypted with the group key, so only nodes can read or create
 * it.
 *
 * @param login identifies the sign-in on all nodes
 * @param account the digest of the credentials (see {@link LoginTickets}), then a space and the passkey's id if any
 * @param active the time of the user's last action, to the minute
 * @param began the time of signing in
 * @param guest the whole account if it is one of the {@link Guests}, otherwise empty
 */
record LoginTicket(UUID login, String username, String account, Instant active, Instant began, Way way, String guest) {

    /** Used in place of a record id when encrypting, so that tickets and record parts are not interchangeable. */
    private static final UUID PLACE = UUID.nameUUIDFromBytes("chancery log-in".getBytes(StandardCharsets.UTF_8));

    /** Returns the digest of the account's credentials at login time. */
    String basis() {
        return account.split(" ")[0];
    }

    /** Returns the id of the passkey used to sign in, if any. */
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

    /** Returns whether the ticket uses the newest group key, which only current nodes have. */
    static boolean isNewest(GroupCipher cipher, String sealed) {
        try {
            return cipher.isNewest(Base64.getUrlDecoder().decode(sealed));
        } catch (IllegalArgumentException forged) {
            return false;
        }
    }

    /** Decrypts a ticket. Returns empty if it was not encrypted by this group. */
    static Optional<LoginTicket> open(GroupCipher cipher, String sealed) {
        try {
            String text = new String(cipher.open(PLACE, Base64.getUrlDecoder().decode(sealed)), StandardCharsets.UTF_8);
            String[] parts = text.split("\n", 7);
            return Optional.of(new LoginTicket(
                    UUID.fromString(parts[0]),
                    parts[3],
                    parts[2],
                    Instant.ofEpochMilli(Long.parseLong(parts[1])),
                    Instant.ofEpochMilli(Long.parseLong(parts[4])),
                    Way.valueOf(parts[5]), parts[6]));
        } catch (IllegalArgumentException | LedgerException.Unreadable forged) {
            return Optional.empty();
        }
    }
}
