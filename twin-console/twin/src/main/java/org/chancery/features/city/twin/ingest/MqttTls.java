package org.chancery.features.city.twin.ingest;

import com.hivemq.client.mqtt.MqttClientSslConfig;
import com.hivemq.client.mqtt.MqttClientSslConfigBuilder;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.chancery.features.city.twin.IngestConfig.Identity;

/**
 * Sets up TLS 1.3, and 1.2 for the many devices that need it. Errors are {@link IllegalStateException}s that name the
 * file.
 */
final class MqttTls {

    private static final List<String> PROTOCOLS = List.of("TLSv1.3", "TLSv1.2");

    /**
     * The certificate never expires (RFC 5280, 4.1.2.5): devices pin it, and must be able to connect to learn that
     * their clock is wrong.
     */
    private static final Instant NO_EXPIRY = Instant.parse("9999-12-31T23:59:59Z");

    private MqttTls() {}

    static SslContext serverContext(Identity identity) {
        try {
            return SslContextBuilder.forServer(
                            identity.certificate().toFile(), identity.key().toFile())
                    .sslProvider(SslProvider.JDK)
                    .protocols(PROTOCOLS)
                    .build();
        } catch (IOException | IllegalArgumentException e) {
            throw new IllegalStateException(
                    identity.certificate() + " and " + identity.key()
                            + " are not a valid certificate and key (PEM, PKCS#8)",
                    e);
        }
    }

    /** @param trusted empty for Java's default trust store */
    static MqttClientSslConfigBuilder clientConfig(Optional<Path> trusted) {
        return MqttClientSslConfig.builder()
                .protocols(PROTOCOLS)
                .trustManagerFactory(trusted.map(MqttTls::loadTrustManagers).orElse(null));
    }

    private static TrustManagerFactory loadTrustManagers(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            KeyStore anchors = KeyStore.getInstance("PKCS12");
            anchors.load(null, null);
            for (Certificate each : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                anchors.setCertificateEntry("trusted-" + anchors.size(), each);
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(anchors);
            return factory;
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException(file + " contains no PEM certificates", e);
        }
    }

    /** Returns the identity in this directory, creating one for loopback and this host if missing. */
    static Identity loadOrCreateIdentity(Path directory, String host) {
        Identity identity = new Identity(directory.resolve("broker.crt"), directory.resolve("broker.key"));
        if (Files.exists(identity.certificate()) && Files.exists(identity.key())) {
            return identity;
        }
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            KeyPair pair = generator.generateKeyPair();
            Files.createDirectories(directory);
            Files.deleteIfExists(identity.certificate());
            writePem(identity.key(), "PRIVATE KEY", pair.getPrivate().getEncoded());
            writePem(identity.certificate(), "CERTIFICATE", createCertificate(pair, host));
            return identity;
        } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
            throw new IllegalStateException(identity.certificate() + " cannot be created", e);
        }
    }

    private static byte[] createCertificate(KeyPair pair, String host) throws IOException, OperatorCreationException {
        X500Principal name = new X500Principal("CN=Chancery MQTT broker");
        GeneralName[] hosts = Stream.of("localhost", "127.0.0.1", host)
                .distinct()
                .map(each -> new GeneralName(
                        NetUtil.createByteArrayFromIpAddressString(each) == null
                                ? GeneralName.dNSName
                                : GeneralName.iPAddress,
                        each))
                .toArray(GeneralName[]::new);
        BigInteger serial = new BigInteger(64, new SecureRandom());
        return new JcaX509v3CertificateBuilder(
                        name, serial, Date.from(Instant.EPOCH), Date.from(NO_EXPIRY), name, pair.getPublic())
                .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(hosts))
                .build(new JcaContentSignerBuilder("SHA256withECDSA").build(pair.getPrivate()))
                .getEncoded();
    }

    /** Writes through a temporary file, which is owner-only and stays so when moved. */
    private static void writePem(Path file, String label, byte[] der) throws IOException {
        String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
        Path temporary = Files.createTempFile(file.getParent(), "broker", ".next");
        Files.writeString(temporary, "-----BEGIN " + label + "-----\n" + text + "\n-----END " + label + "-----\n");
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
