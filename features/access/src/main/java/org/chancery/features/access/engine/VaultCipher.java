package org.chancery.features.access.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.crypto.AesGcm;
import org.chancery.ledger.Sha256;

/**
 * The server's layer of encryption around one vault. It derives from the vault's subject key and the owner's, so erasing
 * either leaves the vault unreadable and unlinkable, even with the recovery code.
 */
final class VaultCipher {

    private final String name;
    private final byte[] key;

    VaultCipher(byte[] ownerKey, byte[] vaultKey) {
        byte[] secret = Sha256.hmac(vaultKey, ownerKey);
        name = AccessLog.encode(Sha256.hmac(secret, "vault name"));
        key = Sha256.hmac(secret, "vault content");
    }

    /** Returns the cipher of the records that wait for a person. It does not depend on whether they have a vault. */
    static VaultCipher forDeliveries(byte[] ownerKey) {
        return new VaultCipher(ownerKey, "vault deliveries".getBytes(UTF_8));
    }

    /** Returns the name under which tables have the vault. */
    String name() {
        return name;
    }

    /** @param place binds the ciphertext to its row or record */
    byte[] encrypt(String place, byte[] plain) {
        return AesGcm.encrypt(key, place.getBytes(UTF_8), plain);
    }

    /** @throws EngineException.Failed if the ciphertext was altered or moved */
    byte[] decrypt(String place, byte[] ciphertext) {
        try {
            return AesGcm.decrypt(key, place.getBytes(UTF_8), ciphertext);
        } catch (GeneralSecurityException e) {
            throw new EngineException.Failed("a part of a vault cannot be decrypted", e);
        }
    }
}
