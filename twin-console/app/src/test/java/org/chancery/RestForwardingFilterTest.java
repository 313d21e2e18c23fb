package org.chancery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.chancery.console.FakeShardRegistry;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.identity.RequestTraceContext;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineAvailability;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.cluster.LeaderForwarder;
import org.chancery.engine.fixtures.FakeClusterMessaging;
import org.chancery.engine.fixtures.ForwardingEngineFixture;
import org.chancery.http.ForwardedActorFilter;
import org.chancery.ledger.AppendResult;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.mock.web.MockFilterChain;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

/** A request that a standby forwards to the leader keeps its trace, and the response lists the records. */
class RestForwardingFilterTest {

    private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";
    private static final ShardRegistry STANDBY = FakeShardRegistry.only(engine(EngineAvailability.STANDBY, "voter-1"));

    private static final ForwardedActorFilter ACTORS = new ForwardedActorFilter();
    private static final Actor WORKER = new Actor("p-worker", "tax", Set.of(), Set.of("tax-worker"));

    private final List<String> parents = new ArrayList<>();
    private final Map<String, List<String>> received = new HashMap<>();
    private HttpServer leader;

    @TempDir
    Path directory;

    @BeforeEach
    void startLeader() throws IOException {
        startLeader(HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0));
    }

    private void startLeader(HttpServer server) {
        leader = server;
        leader.createContext("/", call -> {
            received.putAll(call.getRequestHeaders());
            parents.add(call.getRequestHeaders().getFirst("traceparent"));
            call.getResponseHeaders().add("Chancery-Leaf", "7, 8");
            byte[] links = links("http://" + address()).getBytes(UTF_8);
            call.getResponseHeaders().add("Content-Type", "application/json");
            call.sendResponseHeaders(200, links.length);
            call.getResponseBody().write(links);
            call.close();
        });
        leader.start();
    }

    private static String links(String site) {
        return "{\"links\":[{\"href\":\"" + site + "/engine-rest/deployment/1\"}]}";
    }

    @AfterEach
    void stop() {
        leader.stop(0);
    }

    private String address() {
        return "127.0.0.1:" + leader.getAddress().getPort();
    }

    @Test
    void relayedCallKeepsItsTraceAndBringsBackTheLeaves() throws Exception {
        assertForwards(LocalConsoleClient.of(null, null, this::address));
    }

    @Test
    void credentialsAreNotForwarded() throws Exception {
        MockHttpServletRequest request = authenticatedPost("/engine-rest/message");
        request.addHeader("Authorization", "Basic secret");
        request.addHeader("Cookie", "JSESSIONID=secret");
        FakePeers members = new FakePeers();
        members.filter(STANDBY, LocalConsoleClient.of(null, null, this::address))
                .doFilter(request, new MockHttpServletResponse(), new MockFilterChain());
        assertThat(members.payloads)
                .contains("/engine-rest/message", WORKER.personId())
                .doesNotContain("secret");
        assertThat(received).isNotEmpty().doesNotContainKeys("Authorization", "Cookie");
    }

    @Test
    void memberCannotMakeTheLeaderCallAnotherHostOrPath() throws Exception {
        RestForwardingFilter filter = new FakePeers().filter(STANDBY, LocalConsoleClient.of(null, null, this::address));
        for (String target : List.of(
                "@" + address() + "/engine-rest/message",
                "/api/shards",
                "/engine-rest/../login",
                "/engine-rest/%2e%2E/login",
                "/engine-rest/..;/login",
                "//host/engine-rest/message",
                "/engine-rest/a b")) {
            MockHttpServletResponse response = new MockHttpServletResponse();
            filter.doFilter(authenticatedPost(target), response, new MockFilterChain());
            assertThat(response.getStatus()).as(target).isEqualTo(400);
        }
        assertThat(received).isEmpty();
    }

    /** The certificate holds the public host name, not the address the node uses to call itself. */
    @Test
    @Tag(Suite.CLUSTER)
    void consoleWithTlsIsCalledOverTlsAndKnownByItsCertificate() throws Exception {
        KeyStore own = generateKeyStore("permits.example");
        SSLContext tls = SSLContext.getInstance("TLS");
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(own, "secret".toCharArray());
        tls.init(keys.getKeyManagers(), null, null);
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        leader.stop(0);
        startLeader(server);
        assertForwards(LocalConsoleClient.overTls(() -> own, this::address));
        KeyStore another = generateKeyStore("permits.example");
        LocalConsoleClient mistaken = LocalConsoleClient.overTls(() -> another, this::address);
        assertThatThrownBy(() -> mistaken.client()
                        .send(
                                HttpRequest.newBuilder(mistaken.resolve("/")).build(),
                                HttpResponse.BodyHandlers.discarding()))
                .hasMessageContaining("presented a different certificate");
    }

    private KeyStore generateKeyStore(String name) throws Exception {
        Path file = directory.resolve(UUID.randomUUID() + ".p12");
        Process made = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "keytool")
                                .toString(),
                        "-genkeypair",
                        "-keystore",
                        file.toString(),
                        "-storepass",
                        "secret",
                        "-alias",
                        "web",
                        "-keyalg",
                        "EC",
                        "-dname",
                        "CN=" + name)
                .redirectErrorStream(true)
                .start();
        assertThat(made.waitFor())
                .as(new String(made.getInputStream().readAllBytes(), UTF_8))
                .isZero();
        return KeyStore.getInstance(file.toFile(), "secret".toCharArray());
    }

    @Test
    void writeGoesToTheLeaderOfTheShardThatItNames() throws Exception {
        ShardRegistry shards = new FakeShardRegistry(List.of(
                FakeShardRegistry.running("main", engine(EngineAvailability.STANDBY, "voter-1")),
                FakeShardRegistry.running("east", engine(EngineAvailability.STANDBY, "voter-3")),
                FakeShardRegistry.running("west", engine(EngineAvailability.OPEN, "voter-2"))));
        FakePeers members = new FakePeers();

        for (String shard : List.of("/engine/east", "/engine/west", "/engine/none", "")) {
            post(shards, members, shard + "/message");
        }

        assertThat(members.called).containsExactly("voter-3", "voter-1");
    }

    @Test
    void linksLeadToWhereTheCallerCameIn() throws Exception {
        assertThat(post(STANDBY, new FakePeers(), "/deployment/create").getContentAsString())
                .isEqualTo(links("http://permits.example"));
    }

    /** The engine gives these commands an id, by which the next leader deduplicates them. */
    @Test
    void submissionsAndActsOnTasksAreLeftToTheEngine() throws Exception {
        FakePeers members = new FakePeers();
        for (String path : List.of("/process-definition/key/est/start", "/task/1/claim", "/task/1/complete")) {
            post(STANDBY, members, path);
        }
        assertThat(members.called).isEmpty();
    }

    @Test
    void callThatFindsItsLeaderDeadWaitsForTheNext() throws Exception {
        AtomicReference<String> currentLeader = new AtomicReference<>("voter-1");
        FakePeers members = new FakePeers();
        members.beforeSend = (member, topic) -> {
            if (member.equals("voter-1")) {
                currentLeader.set("voter-3");
                throw new LedgerException.Unavailable("refused", null);
            }
        };

        assertThat(post(shardsWithLeader(currentLeader), members, "/message").getStatus())
                .isEqualTo(200);
        assertThat(members.called).containsExactly("voter-3");
    }

    /** The leader hangs while handling the call: the call is not retried, and the caller does not wait forever. */
    @Test
    void callToAReplacedLeaderHasAnUnknownOutcome() throws Exception {
        AtomicReference<String> currentLeader = new AtomicReference<>("voter-1");
        CompletableFuture<Void> resume = new CompletableFuture<Void>().completeOnTimeout(null, 50, TimeUnit.SECONDS);
        FakePeers members = new FakePeers();
        members.beforeSend = (member, topic) -> {
            if (topic.equals(LeaderForwarder.AT_MOST_ONCE_TOPIC)) {
                currentLeader.set("voter-3");
                resume.join();
            }
        };

        MockHttpServletResponse answer = post(shardsWithLeader(currentLeader), members, "/message");

        resume.cancel(true);
        assertThat(answer.getStatus()).isEqualTo(504);
        assertThat(answer.getContentAsString()).contains("voter-1 is no longer the leader");
    }

    @Test
    void callThatFindsNoLeaderReachesTheLocalEngineWithItsBody() throws Exception {
        FakePeers members = new FakePeers();
        members.beforeSend = (member, topic) -> {
            Thread.currentThread().interrupt(); // ends the search without waiting for its timeout
            throw new LedgerException.Unavailable("refused", null);
        };
        MockHttpServletRequest request = authenticatedPost("/engine-rest/message");
        request.setContent("{\"fee\": 1.10}".getBytes(UTF_8));
        MockFilterChain chain = new MockFilterChain();

        members.filter(STANDBY, LocalConsoleClient.of(null, null, this::address))
                .doFilter(request, new MockHttpServletResponse(), chain);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(chain.getRequest().getInputStream().readAllBytes()).isEqualTo(request.getContentAsByteArray());
    }

    private MockHttpServletResponse post(ShardRegistry shards, FakePeers members, String path) throws Exception {
        MockHttpServletRequest request = authenticatedPost("/engine-rest" + path);
        request.setServerName("permits.example");
        request.setPathInfo(path);
        MockHttpServletResponse response = new MockHttpServletResponse();
        members.filter(shards, LocalConsoleClient.of(null, null, this::address))
                .doFilter(request, response, new MockFilterChain());
        return response;
    }

    private static MockHttpServletRequest authenticatedPost(String uri) {
        MockHttpServletRequest request = new MockHttpServletRequest("POST", uri);
        request.setAttribute(ForwardedActorFilter.class.getName(), WORKER);
        return request;
    }

    private static ShardRegistry shardsWithLeader(AtomicReference<String> leader) {
        return FakeShardRegistry.only(engine(EngineAvailability.STANDBY, new FakeClusterMessaging("voter-2", Map.of()) {
            @Override
            public Optional<String> leader() {
                return Optional.of(leader.get());
            }
        }));
    }

    @Test
    void leafOfAFurtherShardIsReportedWithIt() throws Exception {
        AppendResult leaf = new AppendResult(UUID.randomUUID(), 7, 1);
        ShardRegistry shards = new FakeShardRegistry(List.of(
                shardWithLeaf("main", Optional.empty()),
                shardWithLeaf("east", Optional.empty()),
                shardWithLeaf("west", Optional.of(leaf))));
        MockHttpServletResponse response = new MockHttpServletResponse();

        new TraceFilter(shards)
                .doFilter(
                        new MockHttpServletRequest("POST", "/"),
                        response,
                        (incoming, outgoing) -> RequestTraceContext.onRecordCommitted(leaf));

        assertThat(response.getHeader("Chancery-Leaf")).isEqualTo("west=7");
    }

    private static ShardRegistry.Shard shardWithLeaf(String name, Optional<AppendResult> leaf) {
        return FakeShardRegistry.running(
                name, stub(Engine.class, Map.of("ledger", stub(Ledger.class, Map.of("find", leaf)))));
    }

    private static Engine engine(EngineAvailability state, String leader) {
        return engine(state, stub(ClusterMessaging.class, Map.of("leader", Optional.of(leader))));
    }

    private static Engine engine(EngineAvailability state, ClusterMessaging members) {
        Ledger ledger = stub(Ledger.class, Map.of("messaging", Optional.of(members)));
        return stub(Engine.class, Map.of("availability", state, "ledger", ledger));
    }

    private static <T> T stub(Class<T> type, Map<String, Object> answers) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, given) -> answers.get(method.getName())));
    }

    private void assertForwards(LocalConsoleClient own) throws Exception {
        RestForwardingFilter relay = new FakePeers().filter(STANDBY, own);
        MockHttpServletRequest request = authenticatedPost("/engine-rest/external-task/1/complete");
        request.addHeader("traceparent", "00-" + TRACE + "-00f067aa0ba902b7-01");
        MockHttpServletResponse response = new MockHttpServletResponse();
        new TraceFilter(STANDBY)
                .doFilter(
                        request,
                        response,
                        (incoming, outgoing) -> relay.doFilter(incoming, outgoing, new MockFilterChain()));
        assertThat(response.getStatus()).isEqualTo(200);
        assertThat(response.getHeader("Chancery-Leaf")).isEqualTo("7, 8");
        assertThat(response.getHeader("traceresponse")).startsWith("00-" + TRACE + "-");
        assertThat(parents)
                .singleElement()
                .satisfies(
                        parent -> assertThat(TraceFilter.parseTraceId(parent)).contains(TRACE));
        assertThat(RequestTraceContext.current()).as("the thread is clean").isEmpty();
    }

    @Test
    void invalidTraceIsReplacedAndLeavesAreCollected() throws Exception {
        for (String wrong : new String[] {
            "",
            "x\nforged line",
            "00-" + "0".repeat(32) + "-00f067aa0ba902b7-01",
            "ff-" + TRACE + "-00f067aa0ba902b7-01",
            "00-" + TRACE.toUpperCase() + "-00f067aa0ba902b7-01"
        }) {
            assertThat(TraceFilter.parseTraceId(wrong)).as(wrong).isEmpty();
        }
        assertThat(TraceFilter.parseTraceId(null)).isEmpty();
        MockHttpServletResponse response = new MockHttpServletResponse();
        List<String> seen = new ArrayList<>();
        new TraceFilter(STANDBY).doFilter(new MockHttpServletRequest("POST", "/"), response, (incoming, outgoing) -> {
            seen.add(RequestTraceContext.current().orElseThrow());
            RequestTraceContext.onRecordCommitted(new AppendResult(UUID.randomUUID(), 4, 1));
            RequestTraceContext.onRecordCommitted(new AppendResult(UUID.randomUUID(), 5, 1));
        });
        assertThat(seen).singleElement().satisfies(id -> assertThat(id).matches("[0-9a-f]{32}"));
        assertThat(response.getHeader("Chancery-Leaf")).isEqualTo("4, 5");
    }

    /** Simulates both peers. Every peer claims to be the executing node. */
    private static final class FakePeers {

        private final List<String> called = new ArrayList<>();
        private final StringBuffer payloads = new StringBuffer();
        private BiConsumer<String, String> beforeSend = (member, topic) -> {};

        /** Returns the filter of a node whose shards have these states and leaders. */
        RestForwardingFilter filter(ShardRegistry shards, LocalConsoleClient client) {
            return new RestForwardingFilter(new FakeShardRegistry(shards.all().stream()
                    .map(shard -> FakeShardRegistry.running(
                            shard.name(), connect(shard.engine().orElseThrow(), client)))
                    .toList()));
        }

        private Engine connect(Engine shard, LocalConsoleClient client) {
            ClusterMessaging peer = new FakeClusterMessaging("peer", new HashMap<>());
            RestForwardingFilter.registerService(
                    ForwardingEngineFixture.create(peer, EngineAvailability.OPEN), client, ACTORS);
            ClusterMessaging own = new FakeClusterMessaging("voter-2", new HashMap<>()) {
                @Override
                public Optional<String> leader() {
                    return shard.ledger().messaging().orElseThrow().leader();
                }

                @Override
                public byte[] request(String member, String topic, byte[] payload, Duration timeout) {
                    beforeSend.accept(member, topic);
                    if (!topic.equals(LeaderForwarder.PROBE_TOPIC)) {
                        called.add(member);
                        payloads.append(new String(payload, UTF_8));
                    }
                    return peer.request("peer", topic, payload, timeout);
                }
            };
            Engine engine = ForwardingEngineFixture.create(own, shard.availability());
            RestForwardingFilter.registerService(engine, client, ACTORS);
            return engine;
        }
    }
}
