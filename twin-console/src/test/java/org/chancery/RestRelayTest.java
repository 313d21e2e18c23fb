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
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.chancery.console.GivenShards;
import org.chancery.engine.Availability;
import org.chancery.engine.Engine;
import org.chancery.engine.Shards;
import org.chancery.engine.identity.Trace;
import org.chancery.engine.trial.TrialLine;
import org.chancery.ledger.Committed;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Members;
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
class RestRelayTest {

    private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";
    private static final Shards STANDBY = GivenShards.only(engine(Availability.STANDBY, "voter-1"));

    private final List<String> parents = new ArrayList<>();
    private HttpServer leader;

    @TempDir
    Path folder;

    @BeforeEach
    void lead() throws IOException {
        lead(HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0));
    }

    private void lead(HttpServer server) {
        leader = server;
        leader.createContext("/", call -> {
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
    void aRelayedCallKeepsItsTraceAndBringsBackTheLeaves() throws Exception {
        relays(OwnConsole.of(null, null, this::address));
    }

    /** The certificate holds the public host name, not the address the node uses to call itself. */
    @Test
    @Tag(Suite.CLUSTER)
    void aConsoleWithTlsIsCalledOverTlsAndKnownByItsCertificate() throws Exception {
        KeyStore own = key("permits.example");
        SSLContext tls = SSLContext.getInstance("TLS");
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(own, "secret".toCharArray());
        tls.init(keys.getKeyManagers(), null, null);
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        leader.stop(0);
        lead(server);
        relays(OwnConsole.overTls(() -> own, this::address));
        KeyStore another = key("permits.example");
        OwnConsole mistaken = OwnConsole.overTls(() -> another, this::address);
        assertThatThrownBy(() -> mistaken.client()
                        .send(HttpRequest.newBuilder(mistaken.at("/")).build(), HttpResponse.BodyHandlers.discarding()))
                .hasMessageContaining("presented a different certificate");
    }

    private KeyStore key(String name) throws Exception {
        Path file = folder.resolve(UUID.randomUUID() + ".p12");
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
    void aWriteGoesToTheLeaderOfTheShardThatItNames() throws Exception {
        Shards shards = new GivenShards(List.of(
                GivenShards.running("main", engine(Availability.STANDBY, "voter-1")),
                GivenShards.running("east", engine(Availability.STANDBY, "voter-3")),
                GivenShards.running("west", engine(Availability.OPEN, "voter-2"))));
        Pair members = new Pair();

        for (String shard : List.of("/engine/east", "/engine/west", "/engine/none", "")) {
            post(shards, members, shard + "/message");
        }

        assertThat(members.called).containsExactly("voter-3", "voter-1");
    }

    @Test
    void linksLeadToWhereTheCallerCameIn() throws Exception {
        assertThat(post(STANDBY, new Pair(), "/deployment/create").getContentAsString())
                .isEqualTo(links("http://permits.example"));
    }

    /** The engine gives these commands an id, by which the next leader deduplicates them. */
    @Test
    void filingsAndActsOnTasksAreLeftToTheEngine() throws Exception {
        Pair members = new Pair();
        for (String path : List.of("/process-definition/key/est/start", "/task/1/claim", "/task/1/complete")) {
            post(STANDBY, members, path);
        }
        assertThat(members.called).isEmpty();
    }

    @Test
    void aCallThatFindsItsLeaderDeadWaitsForTheNext() throws Exception {
        AtomicReference<String> named = new AtomicReference<>("voter-1");
        Pair members = new Pair();
        members.onTheWay = (member, topic) -> {
            if (member.equals("voter-1")) {
                named.set("voter-3");
                throw new LedgerException.Unavailable("refused", null);
            }
        };

        assertThat(post(ledBy(named), members, "/message").getStatus()).isEqualTo(200);
        assertThat(members.called).containsExactly("voter-3");
    }

    /** The leader hangs while handling the call: the call is not retried, and the caller does not wait forever. */
    @Test
    void whoWaitsForALeaderThatWasReplacedHearsThatTheOutcomeIsUnknown() throws Exception {
        AtomicReference<String> named = new AtomicReference<>("voter-1");
        CompletableFuture<Void> goesOn = new CompletableFuture<Void>().completeOnTimeout(null, 50, TimeUnit.SECONDS);
        Pair members = new Pair();
        members.onTheWay = (member, topic) -> {
            if (topic.equals("engine-rest")) {
                named.set("voter-3");
                goesOn.join();
            }
        };

        MockHttpServletResponse answer = post(ledBy(named), members, "/message");

        goesOn.cancel(true);
        assertThat(answer.getStatus()).isEqualTo(504);
        assertThat(answer.getContentAsString()).contains("voter-1 is no longer the leader");
    }

    private MockHttpServletResponse post(Shards shards, Members members, String path) throws Exception {
        MockHttpServletRequest request = new MockHttpServletRequest("POST", "/engine-rest" + path);
        request.setServerName("permits.example");
        request.setPathInfo(path);
        MockHttpServletResponse response = new MockHttpServletResponse();
        new RestRelay(shards, members, OwnConsole.of(null, null, this::address))
                .doFilter(request, response, new MockFilterChain());
        return response;
    }

    private static Shards ledBy(AtomicReference<String> leader) {
        return GivenShards.only(engine(Availability.STANDBY, new TrialLine("voter-2", Map.of()) {
            @Override
            public Optional<String> leader() {
                return Optional.of(leader.get());
            }
        }));
    }

    @Test
    void aLeafOfAFurtherShardIsNamedWithIt() throws Exception {
        Committed leaf = new Committed(UUID.randomUUID(), 7, 1);
        Shards shards = new GivenShards(List.of(
                holding("main", Optional.empty()),
                holding("east", Optional.empty()),
                holding("west", Optional.of(leaf))));
        MockHttpServletResponse response = new MockHttpServletResponse();

        new TraceFilter(shards)
                .doFilter(
                        new MockHttpServletRequest("POST", "/"),
                        response,
                        (incoming, outgoing) -> Trace.recorded(leaf));

        assertThat(response.getHeader("Chancery-Leaf")).isEqualTo("west=7");
    }

    private static Shards.Shard holding(String name, Optional<Committed> leaf) {
        return GivenShards.running(
                name, face(Engine.class, Map.of("ledger", face(Ledger.class, Map.of("find", leaf)))));
    }

    private static Engine engine(Availability state, String leader) {
        return engine(state, face(Members.class, Map.of("leader", Optional.of(leader))));
    }

    private static Engine engine(Availability state, Members members) {
        Ledger ledger = face(Ledger.class, Map.of("members", Optional.of(members)));
        return face(Engine.class, Map.of("availability", state, "ledger", ledger));
    }

    private static <T> T face(Class<T> type, Map<String, Object> answers) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, given) -> answers.get(method.getName())));
    }

    private void relays(OwnConsole own) throws Exception {
        RestRelay relay = new RestRelay(STANDBY, new Pair(), own);
        MockHttpServletRequest request = new MockHttpServletRequest("POST", "/engine-rest/external-task/1/complete");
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
                .satisfies(parent -> assertThat(TraceFilter.given(parent)).contains(TRACE));
        assertThat(Trace.current()).as("the thread is clean").isEmpty();
    }

    @Test
    void whatIsNoTraceIsReplacedAndLeavesAreGathered() throws Exception {
        for (String wrong : new String[] {
            "",
            "x\nforged line",
            "00-" + "0".repeat(32) + "-00f067aa0ba902b7-01",
            "ff-" + TRACE + "-00f067aa0ba902b7-01",
            "00-" + TRACE.toUpperCase() + "-00f067aa0ba902b7-01"
        }) {
            assertThat(TraceFilter.given(wrong)).as(wrong).isEmpty();
        }
        assertThat(TraceFilter.given(null)).isEmpty();
        MockHttpServletResponse response = new MockHttpServletResponse();
        List<String> seen = new ArrayList<>();
        new TraceFilter(STANDBY).doFilter(new MockHttpServletRequest("POST", "/"), response, (incoming, outgoing) -> {
            seen.add(Trace.current().orElseThrow());
            Trace.recorded(new Committed(UUID.randomUUID(), 4, 1));
            Trace.recorded(new Committed(UUID.randomUUID(), 5, 1));
        });
        assertThat(seen).singleElement().satisfies(id -> assertThat(id).matches("[0-9a-f]{32}"));
        assertThat(response.getHeader("Chancery-Leaf")).isEqualTo("4, 5");
    }

    /** Simulates both peers, handling requests on separate threads. Every peer claims to be the executing node. */
    private static final class Pair extends TrialLine {

        private final List<String> called = new ArrayList<>();
        private UnaryOperator<byte[]> answerer = question -> question;
        private BiConsumer<String, String> onTheWay = (member, topic) -> {};

        Pair() {
            super("voter-2", new HashMap<>());
        }

        @Override
        public byte[] ask(String member, String topic, byte[] question, Duration patience) {
            onTheWay.accept(member, topic);
            if (topic.equals("executes")) {
                return new byte[] {1};
            }
            called.add(member);
            List<byte[]> answer = new ArrayList<>();
            Thread asked = Thread.ofPlatform().start(() -> answer.add(answerer.apply(question)));
            try {
                asked.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return answer.getFirst();
        }

        @Override
        public void answer(String topic, UnaryOperator<byte[]> given) {
            if (topic.equals("engine-rest")) {
                answerer = given;
            }
        }
    }
}
