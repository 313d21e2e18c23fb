package org.chancery.features.attestations.pki;

import java.security.Provider;
import java.security.cert.CertificateException;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cms.SignerInformationVerifier;
import org.bouncycastle.cms.jcajce.JcaSimpleSignerInfoVerifierBuilder;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.operator.DigestCalculatorProvider;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.bc.BcDigestCalculatorProvider;

/** The provider of this module. It is not registered, because its SM2 keys do not mix with those of the JDK. */
public final class BouncyCastle {

    public static final Provider PROVIDER = new BouncyCastleProvider();

    static final DigestCalculatorProvider DIGESTS = new BcDigestCalculatorProvider();

    private BouncyCastle() {}

    static SignerInformationVerifier verifierOf(X509CertificateHolder certificate)
            throws OperatorCreationException, CertificateException {
        return new JcaSimpleSignerInfoVerifierBuilder().setProvider(PROVIDER).build(certificate);
    }
}
