package org.chancery.twin.ngsi;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.chancery.console.clock.SetClock;
import org.chancery.engine.Actor;
import org.chancery.engine.ControlRoom;
import org.chancery.ledger.Members;
import org.chancery.twin.Ngsi;
import org.chancery.twin.Quality;
import org.chancery.twin.Reading;
import org.chancery.twin.TrialTwin;
import org.chancery.twin.rdf.CityGraph;

/** A broker on the real journal, read model and shapes, with a clock set to noon and HTTP subscribers. */
final class TrialCity implements AutoCloseable {

    static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");

    final SetClock clock = new SetClock(NOON);
    final Receiver receiver = new Receiver();
    final Map<String, Actor> accounts = new ConcurrentHashMap<>(Map.of(Caller.OPERATOR.personId(), Caller.OPERATOR));
    final TrialTwin twin;
    final Broker broker;
    final Caller operator;

    private final CityGraph graph;

    TrialCity(Path folder, String... moreHosts) throws Exception {
        twin = TrialTwin.start(folder, clock);
        twin.lead();
        graph = new CityGraph(twin.journal(), twin.mirror(ControlRoom.TWIN));
        broker = broker(twin, moreHosts.length == 0 ? List.of(receiver.host()) : List.of(moreHosts));
        operator = new Caller(broker, Caller.OPERATOR);
    }

    Broker broker(TrialTwin node, List<String> hosts) {
        return broker(node, Optional.empty(), hosts);
    }

    Broker broker(TrialTwin node, Optional<Members> members, List<String> hosts) {
        Ngsi.Audience audience = new Ngsi.Audience(hosts, person -> Optional.ofNullable(accounts.get(person)));
        return new Broker(node.journal(), node::mirror, graph::violations, members, audience, clock);
    }

    static Reading reading(String device, String attribute, long minute, Object value, Quality quality) {
        return new Reading(device, attribute, NOON.plusSeconds(60 * minute), value, 1000 + minute, quality);
    }

    /** Returns the {@code notification} member of a subscription. */
    String to(String path) {
        return "notification:{endpoint:{uri:'http://" + receiver.host() + path + "'}}";
    }

    /**
     * Waits until all earlier changes have been processed and dispatched, by awaiting a later change's notification.
     */
    void settle() throws InterruptedException {
        operator.expect(
                "POST /subscriptions {id:'urn:x:last',type:'Subscription',entities:[{type:'Last'}]," + to("/last")
                        + "}",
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
