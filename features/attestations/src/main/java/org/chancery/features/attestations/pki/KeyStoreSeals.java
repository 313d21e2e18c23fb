package org.chancery.features.attestations.pki;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.Security;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.cert.X509CertificateHolder;

/** Keys that a certification authority has certified, in a PKCS#12 file or a PKCS#11 token. */
public record KeyStoreSeals(Map<String, Seal> seals) implements SealStore {

    public static KeyStoreSeals ofFile(Path file, char[] password) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12", BouncyCastle.PROVIDER);
        try (InputStream content = Files.newInputStream(file)) {
            store.load(content, password);
        }
        return read(store, password);
    }

    /** @param configuration a configuration file of SunPKCS11, which supports P-256 but not SM2 */
    public static KeyStoreSeals ofToken(Path configuration, char[] pin) throws IOException, GeneralSecurityException {
        Provider provider = Security.getProvider("SunPKCS11").configure(configuration.toString());
        KeyStore store = KeyStore.getInstance("PKCS11", provider);
        store.load(null, pin);
        return read(store, pin);
    }

    private static KeyStoreSeals read(KeyStore store, char[] password) throws IOException, GeneralSecurityException {
        Map<String, Seal> seals = new TreeMap<>();
        for (String alias : Collections.list(store.aliases())) {
            if (store.getKey(alias, password) instanceof PrivateKey key) {
                List<X509CertificateHolder> chain = new ArrayList<>();
                for (Certificate certificate : store.getCertificateChain(alias)) {
                    chain.add(new X509CertificateHolder(certificate.getEncoded()));
                }
                Seal seal = new Seal(key, List.copyOf(chain), store.getProvider());
                boolean p256 = SECObjectIdentifiers.secp256r1.equals(seal.certificate()
                        .getSubjectPublicKeyInfo()
                        .getAlgorithm()
                        .getParameters());
                if (alias.endsWith(SM2_SUFFIX) ? !seal.isSm2() : !p256) {
                    throw new GeneralSecurityException(
                            "the key " + alias + " must be " + (alias.endsWith(SM2_SUFFIX) ? "SM2" : "P-256"));
                }
                boolean sealsDocuments = !alias.matches(TIME_STAMPS + "|" + ISSUER + "(-.*)?");
                if (sealsDocuments && !Signer.maySeal(seal.certificate())) {
                    throw new GeneralSecurityException("the certificate of " + alias + " may not sign documents");
                }
                seals.put(alias, seal);
            }
        }
        return new KeyStoreSeals(Collections.unmodifiableMap(seals));
    }

    @Override
    public Optional<Seal> find(String alias) {
        return Optional.ofNullable(seals.get(alias));
    }

    @Override
    public List<Seal> departmentKeys(String department) {
        return seals.keySet().stream()
                .filter(alias -> alias.matches(Pattern.quote(department) + "(-\\d{4})?"))
                .map(seals::get)
                .toList();
    }

    /** A predecessor's alias starts with {@code issuer-}. */
    @Override
    public List<Seal> issuerKeys() {
        return seals.keySet().stream()
                .filter(alias -> alias.equals(ISSUER) || alias.startsWith(ISSUER + "-"))
                .map(seals::get)
                .filter(seal -> !seal.isSm2())
                .toList();
    }
}
