package org.chancery.features.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import com.standardwebhooks.Webhook;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigInteger;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManagerFactory;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.chancery.features.exchange.Endpoint.Authentication;
import org.chancery.features.exchange.HttpTransport.Reply;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HttpTransportTest {

    private static final String SECRET = "whsec_c2VjcmV0LXNlY3JldC1zZWNyZXQtc2VjcmV0";

    @TempDir
    Path secrets;

    @AutoClose
    private final FakeSystem system = new FakeSystem();

    private HttpTransport transport;

    @BeforeEach
    void writeSecret() throws IOException {
        Files.writeString(secrets.resolve("bank.secret"), SECRET + "\n");
        transport = new HttpTransport(secrets, false, Duration.ofMillis(5));
    }

    @Test
    void failedAttemptIsRepeatedAtTheNextAddressWithTheSameKey() {
        try (FakeSystem second = new FakeSystem()) {
            system.responder = request -> new Reply(503, "");

            assertThat(send(Endpoint.named("bank")
                            .calledAt(List.of(system.url(), second.url()), Authentication.BEARER, "")))
                    .contains(new Reply(200, "{}"));

            assertThat(Stream.concat(system.received.stream(), second.received.stream()))
                    .extracting(
                            request -> request.key() + " " + request.headers().getFirst("Authorization"))
                    .containsExactly("id-1 Bearer " + SECRET, "id-1 Bearer " + SECRET);
        }
    }

    @Test
    void breakerOpensAfterFiveFailedCallsAndOnlyForThatEndpoint() {
        system.responder = request -> new Reply(500, "");
        IntStream.range(0, 7)
                .forEach(call -> assertThat(send(system.endpoint("bank"))).isEmpty());
        assertThat(system.received).hasSize(5 * 2);

        system.responder = request -> new Reply(200, "{}");
        assertThat(send(system.endpoint("bank"))).isEmpty();
        assertThat(send(system.endpoint("other"))).isPresent();
    }

    @Test
    void slowSystemTimesOut() {
        Semaphore release = new Semaphore(0);
        system.responder = request -> {
            release.acquireUninterruptibly();
            return new Reply(200, "{}");
        };

        assertThat(transport.send(
                        system.endpoint("bank"),
                        new HttpTransport.Request("id-1", "GET", "/", "", Duration.ofMillis(200), 1)))
                .isEmpty();
        release.release();
    }

    @Test
    void redirectIsNotFollowedAndOversizedBodyIsDropped() {
        system.responder = request -> new Reply(307, system.url() + "/elsewhere");
        assertThat(send(system.endpoint("bank")).orElseThrow().status()).isEqualTo(307);
        assertThat(system.received).hasSize(1);

        system.responder = request -> new Reply(200, "x".repeat(HttpTransport.MAX_RESPONSE_BYTES + 1));
        assertThat(send(system.endpoint("bank"))).contains(new Reply(200, ""));
    }

    @Test
    void missingSecretSendsNothing() {
        assertThat(send(Endpoint.named("other").calledAt(List.of(system.url()), Authentication.BASIC, "us")))
                .isEmpty();
        assertThat(system.received).isEmpty();
    }

    @Test
    void accessTokenIsReusedUntilItIsRejected() {
        AtomicInteger issued = new AtomicInteger();
        AtomicInteger accepted = new AtomicInteger(1);
        system.responder = request -> request.uri().equals("/token")
                ? new Reply(200, "{\"access_token\": \"t" + issued.incrementAndGet() + "\"}")
                : new Reply(
                        request.headers().getFirst("Authorization").equals("Bearer t" + accepted) ? 200 : 401, "{}");
        Endpoint bank = new Endpoint(
                "bank",
                List.of(system.url()),
                Authentication.OAUTH2,
                "us",
                system.url() + "/token",
                "read all",
                "",
                "",
                "",
                "");

        assertThat(List.of(send(bank), send(bank))).allMatch(Optional::isPresent);
        assertThat(issued).hasValue(1);
        accepted.set(2);
        assertThat(send(bank)).contains(new Reply(200, "{}"));

        assertThat(system.received.getFirst().body()).isEqualTo("grant_type=client_credentials&scope=read%20all");
        assertThat(system.received.getFirst().headers().getFirst("Authorization"))
                .isEqualTo("Basic "
                        + Base64.getEncoder().encodeToString(("us:" + SECRET).getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void referenceLibraryVerifiesAWebhook() throws Exception {
        send(Endpoint.named("bank").calledAt(List.of(system.url()), Authentication.WEBHOOK, ""));

        FakeSystem.Received request = system.received.getFirst();
        assertThat(request.body()).contains("渝");
        new Webhook(SECRET)
                .verify(request.body(), java.net.http.HttpHeaders.of(request.headers(), (name, value) -> true));
    }

    @Test
    void mutualTlsNeedsOurKeyAndTheRegisteredAuthority() throws Exception {
        KeyStore theirs = createKeyStore();
        KeyStore ours = createKeyStore();
        try (OutputStream file = Files.newOutputStream(secrets.resolve("bank.p12"))) {
            ours.store(file, SECRET.toCharArray());
        }
        try (FakeSystem secure = new FakeSystem(createServer(theirs, ours))) {
            List<String> urls = List.of(secure.url().replace("http:", "https:"));

            assertThat(send(new Endpoint("bank", urls, Authentication.NONE, "", "", "", toPem(theirs), "", "", "")))
                    .isEmpty();
            assertThat(send(new Endpoint("bank", urls, Authentication.MUTUAL_TLS, "", "", "", toPem(ours), "", "", "")))
                    .isEmpty();
            assertThat(secure.received).isEmpty();
            assertThat(send(new Endpoint(
                            "bank", urls, Authentication.MUTUAL_TLS, "", "", "", toPem(theirs), "", "", "")))
                    .isPresent();
        }
    }

    private Optional<Reply> send(Endpoint endpoint) {
        return transport.send(
                endpoint,
                new HttpTransport.Request("id-1", "POST", "/reports", "{\"city\": \"渝\"}", Duration.ofSeconds(30), 2));
    }

    private static KeyStore createKeyStore() throws Exception {
        KeyPair pair = KeyPairGenerator.getInstance("EC").generateKeyPair();
        X500Name name = new X500Name("CN=" + UUID.randomUUID());
        Instant now = Instant.now();
        Certificate certificate = new JcaX509CertificateConverter()
                .getCertificate(new JcaX509v3CertificateBuilder(
                                name,
                                BigInteger.ONE,
                                Date.from(now.minusSeconds(60)),
                                Date.from(now.plusSeconds(3600)),
                                name,
                                pair.getPublic())
                        .addExtension(
                                Extension.subjectAlternativeName,
                                false,
                                new GeneralNames(new GeneralName(GeneralName.iPAddress, "127.0.0.1")))
                        .build(new JcaContentSignerBuilder("SHA256withECDSA").build(pair.getPrivate())));
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("key", pair.getPrivate(), SECRET.toCharArray(), new Certificate[] {certificate});
        return store;
    }

    private static String toPem(KeyStore store) throws GeneralSecurityException {
        return "-----BEGIN CERTIFICATE-----\n"
                + Base64.getMimeEncoder()
                        .encodeToString(store.getCertificate("key").getEncoded()) + "\n-----END CERTIFICATE-----";
    }

    private static HttpsServer createServer(KeyStore own, KeyStore client) throws Exception {
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(own, SECRET.toCharArray());
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(client);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        HttpsServer server = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 10);
        server.setHttpsConfigurator(new HttpsConfigurator(tls) {
            @Override
            public void configure(HttpsParameters parameters) {
                SSLParameters required = tls.getDefaultSSLParameters();
                required.setNeedClientAuth(true);
                parameters.setSSLParameters(required);
            }
        });
        return server;
    }
}
