package org.chancery.engine.spi.privacy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import javax.crypto.AEADBadTagException;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.crypto.AesGcm;
import org.chancery.ledger.Sha256;
import org.chancery.ledger.SubjectKeyStore;

/**
 * A key derived from several subject keys, so that erasing any one of them destroys it.
 *
 * <p>Format: the subject ids, a random 12-byte nonce, and the AES-256-GCM ciphertext (NIST SP 800-38D). The associated
 * data binds it to its row, so it cannot be decrypted elsewhere.
 */
public final class JointSubjectKey {

    private final Set<String> persons;
    private final byte[] secret;

    /** @param keys by person id, at least one */
    public JointSubjectKey(Map<String, byte[]> keys) {
        if (keys.isEmpty()) {
            throw new IllegalArgumentException("at least one subject key is required");
        }
        persons = new TreeSet<>(keys.keySet());
        byte[] chain = bytes("chancery papers 1");
        for (String person : persons) {
            chain = Sha256.hmac(Objects.requireNonNull(keys.get(person)), chain);
        }
        secret = chain;
    }

    /** Returns a deterministic keyed hash, which reveals nothing about the content once the key is erased. */
    public String contentAddress(String caseNumber, byte[] content) {
        return base64Url(Sha256.hmac(Sha256.hmac(secret, bytes("address " + caseNumber)), content));
    }

    public byte[] encrypt(String associatedData, byte[] plain) {
        ByteArrayOutputStream encrypted = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(encrypted)) {
            out.writeInt(persons.size());
            for (String person : persons) {
                out.writeUTF(person);
            }
            out.write(AesGcm.encrypt(encryptionKey(), bytes(associatedData), plain));
        } catch (IOException e) {
            throw new IllegalStateException("cannot write the subject list", e);
        }
        return encrypted.toByteArray();
    }

    /**
     * @return empty if a subject key is erased, missing or different (as after a restore without keys), or if the data
     *     was altered or moved, which the audit reports
     */
    public static Optional<byte[]> decrypt(SubjectKeyStore keys, String associatedData, byte[] encrypted) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(encrypted))) {
            Map<String, byte[]> found = new HashMap<>();
            for (String person : readSubjects(in)) {
                Optional<byte[]> key = keys.find(person);
                if (key.isEmpty()) {
                    return Optional.empty();
                }
                found.put(person, key.get());
            }
            byte[] joint = new JointSubjectKey(found).encryptionKey();
            return Optional.of(AesGcm.decrypt(joint, bytes(associatedData), in.readAllBytes()));
        } catch (AEADBadTagException e) {
            return Optional.empty();
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new EngineException.Failed(associatedData + " has malformed ciphertext", e);
        }
    }

    /** Returns the ids of the subjects whose erasure makes this ciphertext unreadable. */
    public static Set<String> readSubjects(byte[] ciphertext) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(ciphertext))) {
            return readSubjects(in);
        } catch (IOException e) {
            throw new EngineException.Failed("the ciphertext has no valid subject list", e);
        }
    }

    private static Set<String> readSubjects(DataInputStream in) throws IOException {
        Set<String> persons = new TreeSet<>();
        for (int left = in.readInt(); left > 0; left--) {
            persons.add(in.readUTF());
        }
        return persons;
    }

    private byte[] encryptionKey() {
        return Sha256.hmac(secret, "seal");
    }

    /** HMAC-SHA-256 of the content under the salt, base64url. */
    public static String commitment(byte[] salt, byte[] content) {
        return base64Url(Sha256.hmac(salt, content));
    }

    private static String base64Url(byte[] hash) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(hash);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
