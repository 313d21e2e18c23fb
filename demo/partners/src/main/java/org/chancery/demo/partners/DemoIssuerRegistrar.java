package org.chancery.demo.partners;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.attestations.CredentialService;
import org.chancery.features.attestations.token.TrustedIssuer;
import org.chancery.features.registers.RegisterService;
import org.chancery.features.registers.engine.RegisterSentences;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Enters the deployments of {@code demo federation} in the trust register, each as soon as it has started. */
final class DemoIssuerRegistrar implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DemoIssuerRegistrar.class);
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final Engine engine;
    private final ScheduledExecutorService worker = DaemonThreads.scheduler("demo-issuers");

    /** @param peers each as {@code NAME=URL}, including this deployment */
    DemoIssuerRegistrar(Engine engine, List<String> peers) {
        this.engine = engine;
        peers.stream().map(peer -> peer.split("=", 2)).forEach(peer -> schedule(peer[0], peer[1]));
    }

    private void schedule(String name, String url) {
        worker.schedule(
                () -> {
                    try {
                        register(name, url);
                        LOG.info("Trusting the issuer {}", name);
                    } catch (IOException | RuntimeException notReady) {
                        LOG.debug("The issuer {} is not registered yet", name, notReady);
                        schedule(name, url);
                    }
                },
                INTERVAL.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    private void register(String name, String url) throws IOException {
        if (engine.service(RegisterService.class)
                .findPublic(RegisterService.ANONYMOUS, TrustedIssuer.REGISTER, name)
                .isEmpty()) {
            RegisterSentences.load(
                    engine,
                    TrustedIssuer.REGISTER,
                    Map.of(
                            "issuerName",
                            name,
                            "issuerUrl",
                            JsonCodec.parse(read(url + "/.well-known/jwt-vc-issuer"))
                                    .path("issuer")
                                    .asString(""),
                            "keys",
                            read(url + CredentialService.PATH + "/keys"),
                            "mayIssue",
                            "business-licence",
                            "mayEndorse",
                            "company-address",
                            "trustedFrom",
                            "2020-01-01"));
        }
    }

    private static String read(String url) throws IOException {
        try (InputStream in = URI.create(url).toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Override
    public void close() {
        worker.shutdownNow();
    }
}
