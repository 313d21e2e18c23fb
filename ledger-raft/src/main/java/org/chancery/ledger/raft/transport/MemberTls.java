package org.chancery.ledger.raft.transport;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.chancery.ledger.raft.membership.MemberKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Configures mutual TLS 1.3 (RFC 8446) between members, even on loopback, where any local user could connect. Each
 * member presents its self-signed certificate and accepts only exact matches with the group's certificates; names and
 * dates are ignored.
 */
public final class MemberTls {

    private static final Logger LOG = LoggerFactory.getLogger(MemberTls.class);
    private static final Duration LOG_INTERVAL = Duration.ofMinutes(1);

    /**
     * In order of preference. Until the optimizing compiler has run, the JDK's AES-GCM manages about 12 MB/s and ChaCha20
     * 65 MB/s. With AES, one large entry occupied the network threads for long enough to miss heartbeats.
     */
    private static final List<String> CIPHER_SUITES = List.of("TLS_CHACHA20_POLY1305_SHA256", "TLS_AES_128_GCM_SHA256");

    private MemberTls() {}

    /** @param group supplies the current member certificates; the same instance until they change */
    public static Parameters parameters(MemberKey own, Supplier<Set<X509Certificate>> group) {
        Parameters parameters = new Parameters();
        GrpcConfigKeys.TLS.setConf(
                parameters,
                GrpcTlsConfig.newBuilder()
                        .setName("members")
                        .setKeyManager(own.keyManager())
                        .setTrustManager(new MemberTrustManager(group))
                        .setMutualTls(true)
                        .setSslProvider(SslProvider.JDK)
                        .setProtocols("TLSv1.3")
                        .setCipherSuites(CIPHER_SUITES)
                        .build());
        GrpcConfigKeys.Server.setServicesCustomizer(
                parameters, (server, types) -> server.intercept(new MemberAuthInterceptor(group)));
        return parameters;
    }

    /** Trusts only group members. Extending the extended trust manager skips host name checks. */
    private static final class MemberTrustManager extends X509ExtendedTrustManager {

        private final Supplier<Set<X509Certificate>> group;
        private final AtomicLong lastLoggedAt = new AtomicLong();

        MemberTrustManager(Supplier<Set<X509Certificate>> group) {
            this.group = group;
        }

        private void check(X509Certificate[] chain) throws CertificateException {
            if (chain == null || chain.length == 0 || !group.get().contains(chain[0])) {
                logRejection(chain);
                throw new CertificateException("the peer is not a member of this group");
            }
        }

        /** Logs a rejected peer, with rate limiting. */
        private void logRejection(X509Certificate[] chain) {
            long now = System.nanoTime();
            long last = lastLoggedAt.get();
            if ((last == 0 || now - last > LOG_INTERVAL.toNanos()) && lastLoggedAt.compareAndSet(last, now)) {
                LOG.warn(
                        "Rejected a connection from outside this group: it presented {}",
                        chain == null || chain.length == 0
                                ? "no certificate"
                                : "a certificate for " + chain[0].getSubjectX500Principal() + ", SHA-256 "
                                        + MemberKey.fingerprint(chain[0]));
            }
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            check(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            check(chain);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
                throws CertificateException {
            check(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
                throws CertificateException {
            check(chain);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
                throws CertificateException {
            check(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
                throws CertificateException {
            check(chain);
        }

        /** None: a client picks its certificate without a list of issuers. */
        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
