package org.chancery;

import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.WebServerSslBundle;

/**
 * An HTTP client for calling this node's own console, over TLS if the console uses it. The server must present this
 * node's certificate; the host name in it is ignored.
 *
 * @param scheme {@code http} or {@code https}
 * @param address supplies the host, port and context path for each call
 */
record LocalConsoleClient(String scheme, Supplier<String> address, HttpClient client) {

    /** @param tls the console's TLS settings; may be {@code null} */
    static LocalConsoleClient of(Ssl tls, SslBundles bundles, Supplier<String> address) {
        return Ssl.isEnabled(tls)
                ? overTls(() -> WebServerSslBundle.get(tls, bundles).getStores().getKeyStore(), address)
                : new LocalConsoleClient("http", address, HttpClient.newHttpClient());
    }

    /** @param keyStore holds the console's certificate; read for each connection, because it may be renewed */
    static LocalConsoleClient overTls(Supplier<KeyStore> keyStore, Supplier<String> address) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {new PinnedCertificateTrust(keyStore)}, null);
            return new LocalConsoleClient(
                    "https",
                    address,
                    HttpClient.newBuilder().sslContext(context).build());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("TLS is not available", e);
        }
    }

    /** @param path the raw path and query, as sent by the caller */
    URI resolve(String path) {
        return URI.create(scheme + "://" + address.get() + path);
    }

    /** Trusts only this node's certificate. The JDK adds no host name check to an extended trust manager. */
    private static final class PinnedCertificateTrust extends X509ExtendedTrustManager {

        private final Supplier<KeyStore> keyStore;

        PinnedCertificateTrust(Supplier<KeyStore> keyStore) {
            this.keyStore = keyStore;
        }

        private void check(X509Certificate[] chain) throws CertificateException {
            try {
                if (keyStore.get().getCertificateAlias(chain[0]) == null) {
                    throw new CertificateException(
                            "the server at this node's address presented a different certificate");
                }
            } catch (GeneralSecurityException e) {
                throw new CertificateException(e);
            }
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            check(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
                throws CertificateException {
            check(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
                throws CertificateException {
            check(chain);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            throw new CertificateException("client certificates are not supported");
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
                throws CertificateException {
            checkClientTrusted(chain, authType);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
                throws CertificateException {
            checkClientTrusted(chain, authType);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
