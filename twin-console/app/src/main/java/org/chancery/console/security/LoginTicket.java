package org.chancery.console.security;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.UUID;
import org.chancery.engine.api.account.LoginService.AuthMethod;
import org.chancery.ledger.GroupCipher;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Sha256;

/**
 * A sign-in that the browser presents to any node. It is encrypted with the group key. That key is not enough to create
 * one, because nodes accept only the {@linkplain #login() ids} of sign-ins that they know to have happened.
 *
 * @param secret a random value that is never stored on disk
 * @param account the digest of the credentials (see {@link LoginTicketService}), then a space and the passkey's id if
 *     any
 * @param lastActive the time of the user's last action, to the minute
 * @param startedAt the time of signing in
 * @param federatedAccount the whole account if it is one of the {@link FederatedAccounts}, otherwise empty
 */
record LoginTicket(
        String secret,
        String username,
        String account,
        Instant lastActive,
        Instant startedAt,
        AuthMethod method,
        String federatedAccount) {

    /** Used in place of a record id when encrypting, so that tickets and record parts are not interchangeable. */
    private static final UUID CIPHER_CONTEXT =
            UUID.nameUUIDFromBytes("chancery log-in".getBytes(StandardCharsets.UTF_8));

    /** Returns the id of the sign-in on all nodes: a hash of the secret and of all other fields that never change. */
    UUID login() {
        ByteBuffer hash = ByteBuffer.wrap(Sha256.of(String.join(
                "\n",
                secret,
                username,
                account,
                String.valueOf(startedAt.toEpochMilli()),
                method.name(),
                federatedAccount)));
        return new UUID(hash.getLong(), hash.getLong());
    }

    /** Returns the digest of the account's credentials at login time. */
    String credentialStamp() {
        return account.split(" ")[0];
    }

    /** Returns the id of the passkey used to sign in, if any. */
    Optional<String> passkey() {
        return Arrays.stream(account.split(" ")).skip(1).findFirst();
    }

    String encrypt(GroupCipher cipher) {
        String text = String.join(
                "\n",
                secret,
                String.valueOf(lastActive.toEpochMilli()),
                account,
                username,
                String.valueOf(startedAt.toEpochMilli()),
                method.name(),
                federatedAccount);
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(cipher.encrypt(CIPHER_CONTEXT, text.getBytes(StandardCharsets.UTF_8)));
    }

    /** Returns whether the ticket uses the newest group key, which only current nodes have. */
    static boolean usesCurrentKey(GroupCipher cipher, String encrypted) {
        try {
            return cipher.usesLatestKey(Base64.getUrlDecoder().decode(encrypted));
        } catch (IllegalArgumentException forged) {
            return false;
        }
    }

    /** Decrypts a ticket. Returns empty if it was not encrypted by this group. */
    static Optional<LoginTicket> decrypt(GroupCipher cipher, String encrypted) {
        try {
            String text = new String(
                    cipher.decrypt(CIPHER_CONTEXT, Base64.getUrlDecoder().decode(encrypted)), StandardCharsets.UTF_8);
            String[] parts = text.split("\n", 7);
            return Optional.of(new LoginTicket(
                    parts[0],
                    parts[3],
                    parts[2],
                    Instant.ofEpochMilli(Long.parseLong(parts[1])),
                    Instant.ofEpochMilli(Long.parseLong(parts[4])),
                    AuthMethod.valueOf(parts[5]),
                    parts[6]));
        } catch (IllegalArgumentException | LedgerException.Unreadable forged) {
            return Optional.empty();
        }
    }
}
