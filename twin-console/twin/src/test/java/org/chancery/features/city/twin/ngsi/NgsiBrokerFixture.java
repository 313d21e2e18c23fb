package org.chancery.features.city.twin.ngsi;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.chancery.console.ManuallySetClock;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineAvailability;
import org.chancery.engine.fixtures.ForwardingEngineFixture;
import org.chancery.features.city.twin.NgsiService;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.TwinFixture;
import org.chancery.features.city.twin.rdf.JenaKnowledgeGraph;
import org.chancery.ledger.ClusterMessaging;

/** A broker on the real journal, read model and shapes, with a clock set to noon and HTTP subscribers. */
public final class NgsiBrokerFixture implements AutoCloseable {

    static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");

    final ManuallySetClock clock = new ManuallySetClock(NOON);
    final FakeHttpSubscriber receiver = new FakeHttpSubscriber();
    final Map<String, Actor> accounts =
            new ConcurrentHashMap<>(Map.of(NgsiClientFixture.OPERATOR.personId(), NgsiClientFixture.OPERATOR));
    public final TwinFixture twin;
    public final NgsiContextBroker broker;
    final NgsiClientFixture operator;

    private final JenaKnowledgeGraph graph;

    public NgsiBrokerFixture(Path directory, String... moreHosts) throws Exception {
        twin = TwinFixture.start(directory, clock);
        twin.becomeLeader();
        graph = new JenaKnowledgeGraph(twin.journal(), twin.readModel(Actor.TWIN));
        broker = broker(twin, moreHosts.length == 0 ? List.of(receiver.host()) : List.of(moreHosts));
        operator = new NgsiClientFixture(broker, NgsiClientFixture.OPERATOR);
    }

    NgsiContextBroker broker(TwinFixture node, List<String> hosts) {
        return broker(node, Optional.empty(), hosts);
    }

    NgsiContextBroker broker(TwinFixture node, Optional<ClusterMessaging> members, List<String> hosts) {
        NgsiService.NotificationPolicy audience =
                new NgsiService.NotificationPolicy(hosts, person -> Optional.ofNullable(accounts.get(person)));
        Optional<Engine> engine = members.map(it -> ForwardingEngineFixture.create(it, EngineAvailability.STANDBY));
        return new NgsiContextBroker(node.journal(), node::readModel, graph::validate, engine, audience, clock);
    }

    static SensorReading reading(String device, String attribute, long minute, Object value, ReadingQuality quality) {
        return new SensorReading(device, attribute, NOON.plusSeconds(60 * minute), value, 1000 + minute, quality);
    }

    /** Returns the {@code notification} member of a subscription. */
    String notificationTo(String path) {
        return "notification:{endpoint:{uri:'http://" + receiver.host() + path + "'}}";
    }

    /**
     * Waits until all earlier changes have been processed and dispatched, by awaiting a later change's notification.
     */
    void awaitDispatched() throws InterruptedException {
        operator.expect(
                "POST /subscriptions {id:'urn:x:last',type:'Subscription',entities:[{type:'Last'}],"
                        + notificationTo("/last") + "}",
                "201");
        for (int round = 0; round < 2; round++) {
            operator.send("POST /entityOperations/upsert [{id:'urn:x:last',type:'Last',n:" + round + "}]", Map.of());
            receiver.next("/last");
        }
        operator.expect("DELETE /subscriptions/urn:x:last", "204");
        operator.expect("DELETE /entities/urn:x:last", "204");
    }

    @Override
    public void close() throws Exception {
        try (receiver;
                twin;
                graph) {
            broker.close();
        }
    }
}
