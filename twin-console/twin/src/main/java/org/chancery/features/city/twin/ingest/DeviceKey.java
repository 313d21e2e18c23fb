package org.chancery.features.city.twin.ingest;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** A device's HMAC-SHA-256 key (RFC 2104): the 64 characters as displayed, not decoded. Thread-safe. */
public final class DeviceKey {

    private static final String HMAC = "HmacSHA256";
    private static final ThreadLocal<Mac> MAC = ThreadLocal.withInitial(DeviceKey::newMac);

    private final SecretKeySpec key;

    public DeviceKey(String text) {
        key = new SecretKeySpec(text.getBytes(UTF_8), HMAC);
    }

    /** Derives the broker password, which does not reveal the key. The signed word is never a valid message. */
    public String password() {
        return sign("login");
    }

    /** Returns the HMAC in lower-case hexadecimal. */
    String sign(String text) {
        Mac mac = MAC.get();
        try {
            mac.init(key);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HMAC rejected the key", e);
        }
        return HexFormat.of().formatHex(mac.doFinal(text.getBytes(UTF_8)));
    }

    /** Compares in constant time, to prevent timing attacks. */
    static boolean constantTimeEquals(String expected, String actual) {
        return MessageDigest.isEqual(expected.getBytes(UTF_8), actual.getBytes(UTF_8));
    }

    private static Mac newMac() {
        try {
            return Mac.getInstance(HMAC);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HMAC-SHA-256 is not available", e);
        }
    }
}
