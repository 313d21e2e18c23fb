package org.chancery.features.attestations.pki;

import java.security.PrivateKey;
import java.security.Provider;
import java.util.List;
import org.bouncycastle.asn1.gm.GMObjectIdentifiers;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * A P-256 or SM2 key of the office.
 *
 * @param chain its certificate, and then those of its issuers
 * @param provider the one that can use the key, which may be in a PKCS#11 token
 */
public record Seal(PrivateKey key, List<X509CertificateHolder> chain, Provider provider) {

    public X509CertificateHolder certificate() {
        return chain.getFirst();
    }

    public boolean isSm2() {
        return GMObjectIdentifiers.sm2p256v1.equals(
                certificate().getSubjectPublicKeyInfo().getAlgorithm().getParameters());
    }

    ContentSigner newSigner() throws OperatorCreationException {
        return new JcaContentSignerBuilder(isSm2() ? "SM3withSM2" : "SHA256withECDSA")
                .setProvider(provider)
                .build(key);
    }

    /** Omits the key. */
    @Override
    public String toString() {
        return "Seal[" + certificate().getSubject() + "]";
    }
}
