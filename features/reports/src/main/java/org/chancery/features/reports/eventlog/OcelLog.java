package org.chancery.features.reports.eventlog;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.chancery.features.reports.api.CaseHistory;
import org.chancery.features.reports.api.CaseHistory.ActivityRun;
import org.chancery.features.reports.api.CaseHistory.DecisionEvaluation;
import org.chancery.features.reports.api.CaseHistory.Kind;

/**
 * Converts cases to OCEL 2.0 objects and events, as records that mirror its JSON format. The formats list types,
 * objects and events separately, so they are spooled to disk until all cases are read.
 */
final class OcelLog implements AutoCloseable {

    record AttributeDefinition(String name, String type) {}

    record Type(String name, List<AttributeDefinition> attributes) {}

    /** @param qualifier the object's type, which is also the prefix of its id */
    record Relationship(String objectId, String qualifier) {}

    /** The published JSON schema allows only string values, regardless of the declared type. */
    record Value(String name, String value) {}

    record TimedValue(String name, String time, String value) {}

    record OcelObject(String id, String type, List<TimedValue> attributes, List<Relationship> relationships) {}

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

    private static final List<AttributeDefinition> EVENT_ATTRIBUTES = List.of(
            new AttributeDefinition("ledger_index", "integer"),
            new AttributeDefinition("step", "string"),
            new AttributeDefinition("lifecycle", "string"));

    final DiskSpool<OcelObject> objects = new DiskSpool<>(OcelObject.class);
    final DiskSpool<Event> events = new DiskSpool<>(Event.class);

    private final EventLogExport log;
    private final SortedSet<String> activities = new TreeSet<>();

    /** Ids of the objects shared between cases; bounded by the size of the models. */
    private final Set<String> shared = new HashSet<>();

    OcelLog(EventLogExport log) {
        this.log = log;
    }

    List<Type> eventTypes() {
        return activities.stream().map(name -> new Type(name, EVENT_ATTRIBUTES)).toList();
    }

    void add(CaseHistory history) {
        Relationship model = addSharedObject("model:" + log.sha256());
        Relationship caseObject = addObject(
                "case:" + history.pseudonym(),
                List.of(
                        constant("service", log.service()),
                        constant("shard", history.shard()),
                        new TimedValue(
                                "outcome",
                                history.ended().toString(),
                                history.outcome().name())),
                List.of(model));
        List<List<Relationship>> related = new ArrayList<>();
        for (ActivityRun instance : history.activityRuns()) {
            String task = "task:" + history.pseudonym() + ":" + instance.step().element() + ":" + related.size();
            related.add(Stream.concat(Stream.of(caseObject, model), objectsOf(instance, task, caseObject).stream())
                    .distinct()
                    .toList());
        }
        XesLifecycleMapper lifecycle = new XesLifecycleMapper(history);
        int number = 0;
        for (CaseHistory.Event event : history.events()) {
            String id = history.shard() + ":" + event.entry() + ":" + history.pseudonym() + ":" + number++;
            addEvent(
                    id,
                    event,
                    history.activityRuns().get(event.activityRun()),
                    lifecycle.nextTransition(event),
                    related.get(event.activityRun()));
        }
    }

    private List<Relationship> objectsOf(ActivityRun instance, String task, Relationship caseObject) {
        List<Relationship> all = new ArrayList<>();
        instance.step().departments().forEach(department -> all.add(addSharedObject("department:" + department)));
        if (instance.step().kind() == Kind.TASK) {
            all.add(addObject(
                    task,
                    List.of(),
                    Stream.concat(Stream.of(caseObject), all.stream()).toList()));
        }
        for (DecisionEvaluation evaluation : instance.decisions()) {
            String decision = evaluation.decision() + ":" + evaluation.sha256();
            all.add(addSharedObject("decision:" + decision));
            evaluation.rules().forEach(rule -> all.add(addSharedObject("rule:" + decision + ":" + rule)));
        }
        return all;
    }

    /** OCEL has no lifecycle, so each transition other than completion becomes a separate activity. */
    private void addEvent(
            String id, CaseHistory.Event event, ActivityRun instance, String transition, List<Relationship> links) {
        String activity = StreamingXmlWriter.sanitize(log.activityName(instance.step()))
                + (transition.equals(XesLifecycleMapper.COMPLETE) ? "" : " (" + transition + ")");
        activities.add(activity);
        List<Value> values = List.of(
                new Value("ledger_index", String.valueOf(event.entry())),
                new Value("step", instance.step().element()),
                new Value("lifecycle", transition));
        events.add(new Event(id, activity, event.at().toString(), values, links));
    }

    private Relationship addSharedObject(String id) {
        return shared.add(id) ? addObject(id, List.of(), List.of()) : relationshipTo(id);
    }

    private Relationship addObject(String id, List<TimedValue> attributes, List<Relationship> relationships) {
        objects.add(new OcelObject(id, relationshipTo(id).qualifier(), attributes, relationships));
        return relationshipTo(id);
    }

    private static Relationship relationshipTo(String id) {
        return new Relationship(id, id.substring(0, id.indexOf(':')));
    }

    /** The standard timestamps constant values with the epoch. */
    private static TimedValue constant(String name, String value) {
        return new TimedValue(name, Instant.EPOCH.toString(), value);
    }

    private static Type type(String name, String... attributes) {
        return new Type(
                name,
                Stream.of(attributes)
                        .map(one -> new AttributeDefinition(one, "string"))
                        .toList());
    }

    @Override
    public void close() {
        try (objects) {
            events.close();
        }
    }
}
