package org.chancery.console.eventlog;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.chancery.engine.CaseHistory;
import org.chancery.engine.CaseHistory.Kind;
import org.chancery.engine.CaseHistory.Ruling;
import org.chancery.engine.CaseHistory.Visit;

/**
 * Converts cases to OCEL 2.0 objects and events, as records that mirror its JSON format. The formats list types,
 * objects and events separately, so they are spooled to disk until all cases are read.
 */
final class Ocel implements AutoCloseable {

    record Declared(String name, String type) {}

    record Type(String name, List<Declared> attributes) {}

    /** @param qualifier the object's type, which is also the prefix of its id */
    record Relationship(String objectId, String qualifier) {}

    /** The published JSON schema allows only string values, regardless of the declared type. */
    record Value(String name, String value) {}

    record TimedValue(String name, String time, String value) {}

    record Item(String id, String type, List<TimedValue> attributes, List<Relationship> relationships) {}

    /** @param id the shard, ledger index, case and a sequence number, separated by colons */
    record Event(String id, String type, String time, List<Value> attributes, List<Relationship> relationships) {}

    /**
     * Only cases have attributes; other objects are described by their ids. The XML schema lets only one type declare a
     * given attribute, and Java's validator finds only those of the last type.
     */
    static final List<Type> OBJECT_TYPES = List.of(
            type("task"),
            type("department"),
            type("model"),
            type("decision"),
            type("rule"),
            type("case", "service", "shard", "outcome"));

    private static final List<Declared> EVENT_ATTRIBUTES = List.of(
            new Declared("ledger_index", "integer"),
            new Declared("step", "string"),
            new Declared("lifecycle", "string"));

    final Spool<Item> objects = new Spool<>(Item.class);
    final Spool<Event> events = new Spool<>(Event.class);

    private final EventLog log;
    private final SortedSet<String> activities = new TreeSet<>();

    /** Ids of the objects shared between cases; bounded by the size of the models. */
    private final Set<String> shared = new HashSet<>();

    Ocel(EventLog log) {
        this.log = log;
    }

    List<Type> eventTypes() {
        return activities.stream().map(name -> new Type(name, EVENT_ATTRIBUTES)).toList();
    }

    void add(CaseHistory history) {
        Relationship model = share("model:" + log.sha256());
        Relationship theCase = object(
                "case:" + history.pseudonym(),
                List.of(
                        fixed("service", log.service()),
                        fixed("shard", history.shard()),
                        new TimedValue(
                                "outcome",
                                history.ended().toString(),
                                history.outcome().name())),
                List.of(model));
        List<List<Relationship>> concerned = new ArrayList<>();
        for (Visit visit : history.visits()) {
            String task = "task:" + history.pseudonym() + ":" + visit.step().element() + ":" + concerned.size();
            concerned.add(Stream.concat(Stream.of(theCase, model), objectsOf(visit, task, theCase).stream())
                    .distinct()
                    .toList());
        }
        Lifecycle lifecycle = new Lifecycle(history);
        int number = 0;
        for (CaseHistory.Event event : history.events()) {
            String id = history.shard() + ":" + event.entry() + ":" + history.pseudonym() + ":" + number++;
            event(id, event, history.visits().get(event.visit()), lifecycle.next(event), concerned.get(event.visit()));
        }
    }

    private List<Relationship> objectsOf(Visit visit, String task, Relationship theCase) {
        List<Relationship> all = new ArrayList<>();
        visit.step().departments().forEach(department -> all.add(share("department:" + department)));
        if (visit.step().kind() == Kind.TASK) {
            all.add(object(
                    task,
                    List.of(),
                    Stream.concat(Stream.of(theCase), all.stream()).toList()));
        }
        for (Ruling ruling : visit.rulings()) {
            String decision = ruling.decision() + ":" + ruling.sha256();
            all.add(share("decision:" + decision));
            ruling.rules().forEach(rule -> all.add(share("rule:" + decision + ":" + rule)));
        }
        return all;
    }

    /** OCEL has no lifecycle, so each transition other than completion becomes a separate activity. */
    private void event(String id, CaseHistory.Event event, Visit visit, String transition, List<Relationship> with) {
        String activity = Xml.sayable(log.name(visit.step()))
                + (transition.equals(Lifecycle.COMPLETE) ? "" : " (" + transition + ")");
        activities.add(activity);
        List<Value> values = List.of(
                new Value("ledger_index", String.valueOf(event.entry())),
                new Value("step", visit.step().element()),
                new Value("lifecycle", transition));
        events.add(new Event(id, activity, event.at().toString(), values, with));
    }

    private Relationship share(String id) {
        return shared.add(id) ? object(id, List.of(), List.of()) : to(id);
    }

    private Relationship object(String id, List<TimedValue> attributes, List<Relationship> relationships) {
        objects.add(new Item(id, to(id).qualifier(), attributes, relationships));
        return to(id);
    }

    private static Relationship to(String id) {
        return new Relationship(id, id.substring(0, id.indexOf(':')));
    }

    /** The standard timestamps constant values with the epoch. */
    private static TimedValue fixed(String name, String value) {
        return new TimedValue(name, Instant.EPOCH.toString(), value);
    }

    private static Type type(String name, String... attributes) {
        return new Type(
                name,
                Stream.of(attributes).map(one -> new Declared(one, "string")).toList());
    }

    @Override
    public void close() {
        try (objects) {
            events.close();
        }
    }
}
