package org.chancery.features.city.twin.ngsi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.cluster.LeaderForwarder;
import org.chancery.engine.fixtures.FakeClusterMessaging;
import org.chancery.features.city.twin.TwinFixture;
import org.chancery.ledger.LedgerException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests writes on the second node of a cluster while the first is the leader. */
class NgsiWriteForwarderTest {

    private static final String CREATE = "POST /entities {id:'urn:x:a',type:'Hall'}";

    private final Map<String, UnaryOperator<byte[]>> handlers = new ConcurrentHashMap<>();
    private NgsiBrokerFixture city;
    private TwinFixture second;
    private NgsiContextBroker leader;
    private NgsiContextBroker standby;
    private NgsiClientFixture standbyClient;

    @BeforeEach
    void open(@TempDir Path directory) throws Exception {
        city = new NgsiBrokerFixture(directory.resolve("one"));
        second = city.twin.standby(directory.resolve("two"));
        leader = city.broker(city.twin, Optional.of(new FakeClusterMessaging("voter-1", handlers)), List.of());
        standby = city.broker(second, Optional.of(new FakeClusterMessaging("voter-2", handlers)), List.of());
        standbyClient = new NgsiClientFixture(standby, NgsiClientFixture.OPERATOR);
    }

    @AfterEach
    void close() throws Exception {
        try (NgsiBrokerFixture first = city;
                TwinFixture other = second;
                NgsiContextBroker standbyBroker = standby) {
            leader.close();
        }
    }

    /** Intercepts the second node's requests to the first. */
    private void intercept(String topic, UnaryOperator<UnaryOperator<byte[]>> interceptor) {
        handlers.compute("voter-1" + topic, (same, handler) -> interceptor.apply(handler));
    }

    @Test
    void leaderCommitsItInTheCallersNameAndNeverHearsTheirPassword() {
        List<String> sent = new ArrayList<>();
        intercept(LeaderForwarder.AT_MOST_ONCE_TOPIC, handler -> request -> {
            sent.add(new String(request, UTF_8));
            return handler.apply(request);
        });

        assertThat(standbyClient
                        .send(CREATE, Map.of("authorization", "Basic sesame"))
                        .headers())
                .containsEntry("Location", "/ngsi-ld/v1/entities/urn:x:a");

        assertThat(sent).singleElement().asString().doesNotContain("sesame");
        NgsiClientFixture.assertMatches(
                city.twin
                        .readModel()
                        .document(NgsiAuditTrail.COLLECTION, "urn:x:a")
                        .orElseThrow(),
                "{by:'song',node:'voter-1'}");
        standbyClient.expect(CREATE, "409 AlreadyExists");
        standbyClient.expect("POST /entities {id:'urn:x:l',type:'Licence'}", "403");
        standbyClient
                .as(NgsiClientFixture.actor("gao", Role.ADMINISTRATOR))
                .expect("POST /entities {id:'urn:x:l',type:'Licence'}", "201");
    }

    @Test
    void writerReadsItsWriteAtTheSameNode() {
        standbyClient.expect(CREATE, "201");
        for (int seats = 0; seats < 10; seats++) {
            standbyClient.expect("PATCH /entities/urn:x:a {seats:" + seats + "}", "204");
            standbyClient.expect("GET /entities/urn:x:a", "200 {seats:{value:" + seats + "}}");
        }
    }

    @Test
    void writeThatFindsItsLeaderDeadWaitsForTheNext() {
        intercept(LeaderForwarder.PROBE_TOPIC, handler -> request -> {
            second.becomeLeader();
            throw new LedgerException.Unavailable("dead", null);
        });

        standbyClient.expect(CREATE, "201");

        NgsiClientFixture.assertMatches(
                second.readModel()
                        .document(NgsiAuditTrail.COLLECTION, "urn:x:a")
                        .orElseThrow(),
                "{node:'voter-2'}");
    }

    @Test
    void writeIsRetriedIfTheLeaderStepsDownFirst() {
        intercept(LeaderForwarder.AT_MOST_ONCE_TOPIC, handler -> request -> {
            second.becomeLeader();
            return handler.apply(request);
        });

        standbyClient.expect(CREATE, "201");
    }

    @Test
    void writeInFlightAtLeaderDeathHasAnUnknownOutcome() {
        AtomicInteger attempts = new AtomicInteger();
        intercept(LeaderForwarder.AT_MOST_ONCE_TOPIC, handler -> request -> {
            attempts.incrementAndGet();
            handler.apply(request);
            throw new LedgerException.Unavailable("dead", null);
        });

        assertThat(standbyClient.expect(CREATE, "504").body()).contains("outcome is unknown");
        assertThat(attempts).hasValue(1);
    }
}
