package org.chancery.features.voting.belenios;

import java.math.BigInteger;
import java.util.Optional;
import org.chancery.features.voting.belenios.ProtocolException.Reason;

/**
 * The public key of a trustee's share, with a proof that they know it (§4.5).
 *
 * @param signature of the public key, with the trustee's certificate (Belenios 3.0)
 */
public record TrusteeKey(Proof pok, BigInteger publicKey, Optional<Proof> signature) {

    static TrusteeKey create(BigInteger privateKey, BigInteger signingKey) {
        BigInteger publicKey = ElectionGroup.power(ElectionGroup.G, privateKey);
        return new TrusteeKey(
                Proof.ofKnowledge(privateKey, prefix(publicKey)),
                publicKey,
                Optional.of(SignedMessage.sign(signingKey, publicKey.toString()).signature()));
    }

    void verify() {
        ElectionGroup.requirePublicKey(publicKey);
        Reason.KEY_CEREMONY.unless(pok.provesKnowledge(publicKey, prefix(publicKey)));
    }

    private static String prefix(BigInteger publicKey) {
        return "pok|" + ElectionGroup.NAME + "|" + publicKey + "|";
    }
}
