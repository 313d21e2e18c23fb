package org.chancery.engine.spi.record;

import java.util.Arrays;
import java.util.Base64;
import org.chancery.ledger.Sha256;

/** Computes the hashes used in records, all in base64url without padding (RFC 4648 §5). */
public final class RecordDigests {

    /** 128 bits: enough against collisions that cannot be chosen, and short enough for every record. */
    private static final int NAME_LENGTH = 16;

    /** 48 bits distinguish the activity instances of one case; the private part identifies the exact row. */
    private static final int TAG_LENGTH = 6;

    private static final Base64.Encoder URL = Base64.getUrlEncoder().withoutPadding();

    private RecordDigests() {}

    /** Returns the SHA-256 of the bytes. */
    public static String hash(byte[] bytes) {
        return base64Url(Sha256.of(bytes));
    }

    /** Returns a case's pseudonym: the first 16 bytes of the HMAC-SHA-256 of its number, keyed with its salt. */
    public static String pseudonym(byte[] salt, String caseNumber) {
        return base64Url(Arrays.copyOf(Sha256.hmac(salt, caseNumber), NAME_LENGTH));
    }

    /**
     * Returns a person's per-case key id, which cannot link two cases: the first 16 bytes of the HMAC-SHA-256 of
     * 'person', a zero byte and the person id, keyed with the case's salt.
     */
    public static String personKey(byte[] salt, String personId) {
        return base64Url(Arrays.copyOf(Sha256.hmac(salt, "person\0" + personId), NAME_LENGTH));
    }

    /**
     * Returns an activity instance's tag: the first 6 bytes of the HMAC-SHA-256 of 'visit', a zero byte and the
     * engine's activity instance id, keyed with the case's salt.
     */
    public static String activityTag(byte[] salt, String activityInstance) {
        return base64Url(Arrays.copyOf(Sha256.hmac(salt, "visit\0" + activityInstance), TAG_LENGTH));
    }

    public static String base64Url(byte[] bytes) {
        return URL.encodeToString(bytes);
    }
}
