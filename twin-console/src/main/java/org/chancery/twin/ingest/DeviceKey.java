package org.chancery.twin.ingest;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** A device's key for HMAC-SHA-256 (RFC 2104): the 64 characters as they were shown, not decoded. For any thread. */
public final class DeviceKey {

    private static final String HMAC = "HmacSHA256";
    private static final ThreadLocal<Mac> MAC = ThreadLocal.withInitial(DeviceKey::newMac);

    private final SecretKeySpec key;

    public DeviceKey(String text) {
        key = new SecretKeySpec(text.getBytes(UTF_8), HMAC);
    }

    /** For the broker, which cannot make the key of it. No line is the word that it signs. */
    public String password() {
        return sign("login");
    }

    /** In lower-case hexadecimal. */
    String sign(String text) {
        Mac mac = MAC.get();
        try {
            mac.init(key);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HMAC rejected the key", e);
        }
        return HexFormat.of().formatHex(mac.doFinal(text.getBytes(UTF_8)));
    }

    /** Takes the same time however much of it is right. */
    static boolean same(String expected, String shown) {
        return MessageDigest.isEqual(expected.getBytes(UTF_8), shown.getBytes(UTF_8));
    }

    private static Mac newMac() {
        try {
            return Mac.getInstance(HMAC);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HMAC-SHA-256 is not available", e);
        }
    }
}
