package org.chancery.features.attestations.pki;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cms.SignerId;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.util.Store;
import org.chancery.ledger.Sha256;

/** The certificate of a signature, with all those that came with it. */
public record Signer(X509CertificateHolder certificate, List<X509CertificateHolder> others) {

    /** Any purpose, e-mail (RFC 5280), and document signing as RFC 9336, Microsoft and Adobe name it. */
    private static final Set<String> SEALING = Set.of(
            "2.5.29.37.0",
            "1.3.6.1.5.5.7.3.4",
            "1.3.6.1.5.5.7.3.36",
            "1.3.6.1.4.1.311.10.3.12",
            "1.2.840.113583.1.1.5");

    /** Bounds the search for a path, which takes exponential time. */
    private static final int MAX_CERTIFICATES = 10;

    static Signer find(SignerId id, Store<X509CertificateHolder> store) throws SignatureException {
        List<X509CertificateHolder> all = List.copyOf(store.getMatches(null));
        if (all.size() > MAX_CERTIFICATES) {
            throw new SignatureException("the signature has too many certificates");
        }
        return new Signer(
                all.stream()
                        .filter(id::match)
                        .findFirst()
                        .orElseThrow(() -> new SignatureException("the signer's certificate is missing")),
                all);
    }

    /** Returns the certificates at the start of a PEM file. */
    public static List<X509CertificateHolder> readCertificates(Path file) throws IOException {
        List<X509CertificateHolder> certificates = new ArrayList<>();
        try (PEMParser pem = new PEMParser(Files.newBufferedReader(file))) {
            while (pem.readObject() instanceof X509CertificateHolder certificate) {
                certificates.add(certificate);
            }
        }
        return certificates;
    }

    public String name() {
        return certificate.getSubject().toString();
    }

    /** Returns the SHA-256 of a certificate's DER encoding, in base64url. */
    public static String fingerprint(X509CertificateHolder certificate) {
        try {
            return Sha256.base64Url(certificate.getEncoded());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns whether a certificate's key usage and extended key usage, if any, allow it to sign documents. */
    public static boolean maySeal(X509CertificateHolder certificate) {
        KeyUsage usage = KeyUsage.fromExtensions(certificate.getExtensions());
        ExtendedKeyUsage purposes = ExtendedKeyUsage.fromExtensions(certificate.getExtensions());
        return (usage == null || usage.hasUsages(KeyUsage.digitalSignature) || usage.hasUsages(KeyUsage.nonRepudiation))
                && (purposes == null
                        || Stream.of(purposes.getUsages()).anyMatch(purpose -> SEALING.contains(purpose.getId())));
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
