package org.chancery.features.attestations.pki;

import java.security.GeneralSecurityException;
import java.security.SignatureException;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertStore;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cms.SignerId;
import org.bouncycastle.util.Store;

/** The certificate of a signature, with all those that came with it. */
public record Signer(X509CertificateHolder certificate, List<X509CertificateHolder> others) {

    static Signer find(SignerId id, Store<X509CertificateHolder> store) throws SignatureException {
        List<X509CertificateHolder> all = List.copyOf(store.getMatches(null));
        return new Signer(
                all.stream()
                        .filter(id::match)
                        .findFirst()
                        .orElseThrow(() -> new SignatureException("the signer's certificate is missing")),
                all);
    }

    public String name() {
        return certificate.getSubject().toString();
    }

    /** Returns whether a path that was valid at that time leads to one of the authorities (RFC 5280). Ignores revocation. */
    public boolean isCertifiedBy(Collection<X509CertificateHolder> authorities, Instant time) {
        JcaX509CertificateConverter converter = new JcaX509CertificateConverter().setProvider(BouncyCastle.PROVIDER);
        try {
            Set<TrustAnchor> anchors = new HashSet<>();
            for (X509CertificateHolder authority : authorities) {
                anchors.add(new TrustAnchor(converter.getCertificate(authority), null));
            }
            List<X509Certificate> known = new ArrayList<>();
            for (X509CertificateHolder other : others) {
                known.add(converter.getCertificate(other));
            }
            X509CertSelector target = new X509CertSelector();
            target.setCertificate(converter.getCertificate(certificate));
            PKIXBuilderParameters parameters = new PKIXBuilderParameters(anchors, target);
            parameters.addCertStore(CertStore.getInstance("Collection", new CollectionCertStoreParameters(known)));
            parameters.setRevocationEnabled(false);
            parameters.setDate(Date.from(time));
            CertPathBuilder.getInstance("PKIX", BouncyCastle.PROVIDER).build(parameters);
            return true;
        } catch (GeneralSecurityException noPath) {
            return false;
        }
    }
}
