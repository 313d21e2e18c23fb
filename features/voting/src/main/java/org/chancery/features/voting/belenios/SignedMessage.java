package org.chancery.features.voting.belenios;

import java.math.BigInteger;
import org.chancery.features.voting.belenios.ProtocolException.Reason;

/** A text that a trustee has signed (§4.6.1). */
public record SignedMessage(String message, Proof signature) {

    static SignedMessage sign(BigInteger signingKey, String message) {
        return new SignedMessage(message, Proof.ofKnowledge(signingKey, prefix(message)));
    }

    void verify(BigInteger verificationKey) {
        Reason.SIGNATURE.unless(signature.provesKnowledge(verificationKey, prefix(message)));
    }

    private static String prefix(String message) {
        return "sigmsg|" + message + "|";
    }
}
