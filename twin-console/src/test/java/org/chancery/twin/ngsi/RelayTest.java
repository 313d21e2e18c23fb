package org.chancery.twin.ngsi;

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
import org.chancery.engine.Actor.Role;
import org.chancery.engine.trial.TrialLine;
import org.chancery.ledger.LedgerException;
import org.chancery.twin.TrialTwin;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests writes on the second node of a cluster while the first is the leader. */
class RelayTest {

    private static final String CREATE = "POST /entities {id:'urn:x:a',type:'Hall'}";

    private final Map<String, UnaryOperator<byte[]>> answerers = new ConcurrentHashMap<>();
    private TrialCity city;
    private TrialTwin second;
    private Broker leader;
    private Broker standby;
    private Caller there;

    @BeforeEach
    void open(@TempDir Path folder) throws Exception {
        city = new TrialCity(folder.resolve("one"));
        second = city.twin.standby(folder.resolve("two"));
        leader = city.broker(city.twin, Optional.of(new TrialLine("voter-1", answerers)), List.of());
        standby = city.broker(second, Optional.of(new TrialLine("voter-2", answerers)), List.of());
        there = new Caller(standby, Caller.OPERATOR);
    }

    @AfterEach
    void close() throws Exception {
        try (TrialCity first = city;
                TrialTwin other = second;
                Broker its = standby) {
            leader.close();
        }
    }

    /** Intercepts the second node's requests to the first. */
    private void onTheWay(String topic, UnaryOperator<UnaryOperator<byte[]>> between) {
        answerers.compute("voter-1" + topic, (same, answerer) -> between.apply(answerer));
    }

    @Test
    void theLeaderCommitsItInTheCallersName_andNeverHearsTheirPassword() {
        List<String> sent = new ArrayList<>();
        onTheWay(Relay.WRITE, answerer -> question -> {
            sent.add(new String(question, UTF_8));
            return answerer.apply(question);
        });

        assertThat(there.send(CREATE, Map.of("authorization", "Basic sesame")).headers())
                .containsEntry("Location", "/ngsi-ld/v1/entities/urn:x:a");

        assertThat(sent).singleElement().asString().doesNotContain("sesame");
        Caller.check(city.twin.mirror().kept(Authors.SHELF, "urn:x:a").orElseThrow(), "{by:'song',node:'voter-1'}");
        there.expect(CREATE, "409 AlreadyExists");
        there.expect("POST /entities {id:'urn:x:l',type:'Licence'}", "403");
        there.as(Caller.actor("gao", Role.ADMINISTRATOR)).expect("POST /entities {id:'urn:x:l',type:'Licence'}", "201");
    }

    @Test
    void whoWroteFindsItAtTheSameNode() {
        there.expect(CREATE, "201");
        for (int seats = 0; seats < 10; seats++) {
            there.expect("PATCH /entities/urn:x:a {seats:" + seats + "}", "204");
            there.expect("GET /entities/urn:x:a", "200 {seats:{value:" + seats + "}}");
        }
    }

    @Test
    void aWriteThatFindsItsLeaderDeadWaitsForTheNext() {
        onTheWay(Relay.LEADS, answerer -> question -> {
            second.lead();
            throw new LedgerException.Unavailable("dead", null);
        });

        there.expect(CREATE, "201");

        Caller.check(second.mirror().kept(Authors.SHELF, "urn:x:a").orElseThrow(), "{node:'voter-2'}");
    }

    @Test
    void soDoesOneWhoseLeaderStepsDownBeforeItWrites() {
        onTheWay(Relay.WRITE, answerer -> question -> {
            second.lead();
            return answerer.apply(question);
        });

        there.expect(CREATE, "201");
    }

    @Test
    void oneThatTheLeaderHeldAsItDiedIsNotMadeAgain_andItsOutcomeIsUnknown() {
        AtomicInteger made = new AtomicInteger();
        onTheWay(Relay.WRITE, answerer -> question -> {
            made.incrementAndGet();
            answerer.apply(question);
            throw new LedgerException.Unavailable("dead", null);
        });

        assertThat(there.expect(CREATE, "504").body()).contains("outcome is unknown");
        assertThat(made).hasValue(1);
    }
}
