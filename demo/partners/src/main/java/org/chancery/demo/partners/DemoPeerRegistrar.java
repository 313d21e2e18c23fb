package org.chancery.demo.partners;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.chancery.demo.office.DemoAccounts;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.account.AccountService;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.exchange.Endpoint;
import org.chancery.features.exchange.EndpointService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers all deployments of {@code demo federation} as the demo's two administrators would, as soon as each has
 * started. Every deployment signs in at the others as {@code peer-NAME}, with the demo's public password.
 */
final class DemoPeerRegistrar implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DemoPeerRegistrar.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final Engine engine;
    private final Path secrets;
    private final ScheduledExecutorService worker = DaemonThreads.scheduler("demo-peers");

    /** @param peers each as {@code NAME=URL}, this deployment first */
    DemoPeerRegistrar(Engine engine, Path secrets, List<String> peers) {
        this.engine = engine;
        this.secrets = secrets;
        List<String[]> named = peers.stream().map(peer -> peer.split("=", 2)).toList();
        named.forEach(peer -> schedule(named.getFirst()[0], peer[0], peer[1]));
    }

    private void schedule(String self, String name, String url) {
        worker.schedule(
                () -> {
                    try {
                        register(self, name, url);
                        LOG.info("Connected to the peer {}", name);
                    } catch (IOException | RuntimeException notReady) {
                        LOG.debug("The peer {} is not registered yet", name, notReady);
                        schedule(self, name, url);
                    }
                },
                INTERVAL.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    private void register(String self, String name, String url) throws IOException {
        String policy;
        try (InputStream in = URI.create(url + "/log.policy").toURL().openStream()) {
            policy = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
        AccountService accounts = engine.service(AccountService.class);
        String username = "peer-" + name;
        if (accounts.findByUsername(username).isEmpty()) {
            String hash = accounts.findByUsername(DemoAccounts.WORKER)
                    .orElseThrow()
                    .credentials()
                    .passwordHash();
            Actor actor = new Actor(
                    "p-" + UUID.randomUUID(), Endpoint.DEPARTMENT, Set.of(), Set.of(Endpoint.DEPARTMENT + "-worker"));
            accounts.provision(List.of(UserAccount.of(actor, username, Map.of("und", name), hash)));
        }
        Files.writeString(Files.createDirectories(secrets).resolve(name + ".secret"), DemoAccounts.PASSWORD);
        Endpoint peer = Endpoint.named(name)
                .calledAt(List.of(url), Endpoint.Authentication.BASIC, "peer-" + self)
                .callingAs(username, "")
                .trusting(policy);
        EndpointService endpoints = engine.service(EndpointService.class);
        Actor proposer = DemoAccounts.user("admin").actor();
        if (endpoints.list(proposer).stream().noneMatch(known -> known.active().equals(Optional.of(peer)))) {
            endpoints.propose(proposer, peer);
            endpoints.approve(DemoAccounts.user("admin2").actor(), name, peer.fingerprint());
        }
    }

    @Override
    public void close() {
        worker.shutdown();
    }
}
