package org.chancery.ledger.verify;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.util.Arrays;

/** A witness with a new key that cosigns any input. */
public final class FakeCosigner {

    private final KeyPair pair;
    private final WitnessKey key;

    public FakeCosigner(String name) throws GeneralSecurityException {
        pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        byte[] encoded = pair.getPublic().getEncoded();
        key = new WitnessKey(name, Arrays.copyOfRange(encoded, encoded.length - 32, encoded.length));
    }

    public WitnessKey key() {
        return key;
    }

    /** Appends this witness's signature line to a receipt or note. */
    public String cosign(String text, long seconds) throws Exception {
        return text + signatureLine(text, seconds);
    }

    public String signatureLine(String text, long seconds) throws Exception {
        return lineWithClaimedTime(text, seconds, seconds);
    }

    /** Returns a signature line whose stated time may differ from the signed time. */
    public String lineWithClaimedTime(String text, long claimed, long seconds) throws Exception {
        int note = text.lastIndexOf("\n\n", text.lastIndexOf("\n\n") - 1);
        SignedNote checkpoint = SignedNote.parse(note < 0 ? text : text.substring(note + 2));
        Signature signer = Signature.getInstance("Ed25519");
        signer.initSign(pair.getPrivate());
        signer.update(WitnessKey.message(checkpoint, seconds));
        return key.signatureLine(claimed, signer.sign()).line();
    }
}
