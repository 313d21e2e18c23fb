package org.chancery.twin.ngsi;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.engine.Actor;
import org.chancery.twin.Entity;
import org.chancery.twin.Event;
import org.chancery.twin.State;
import org.chancery.twin.Terms;
import org.chancery.twin.ngsi.Problem.Kind;

/** Collects and validates the changes of one request. A rejected change leaves no trace. */
final class Draft {

    private static final int LONGEST_DOCUMENT = 64 * 1024;
    private static final int LONGEST_DRAFT = 2 * 1024 * 1024;
    private static final int MOST_ENTITIES = 200_000;

    private final Call call;
    private final State state;
    private final Function<Entity, List<String>> shapes;
    private final Authors authors;
    private final List<Event> events = new ArrayList<>();
    private final Map<String, Optional<Entity>> changed = new HashMap<>();
    private final int known;
    private int length;

    Draft(Call call, Function<Entity, List<String>> shapes, Authors authors) {
        this.call = call;
        this.state = call.mirror().now();
        this.shapes = shapes;
        this.authors = authors;
        known = state.entities().size();
    }

    List<Event> events() {
        return events;
    }

    Optional<Entity> find(String id) {
        return changed.getOrDefault(id, state.entity(id));
    }

    Entity entity(String id) {
        return find(id).orElseThrow(() -> Problem.notFound("entity " + id));
    }

    void create(Fragment whole) {
        Entity entity = whole.entity(whole.requiredId());
        if (find(entity.id()).isPresent()) {
            throw Kind.EXISTS.because("Entity " + entity.id() + " already exists.");
        }
        if (known + changed.size() >= MOST_ENTITIES) {
            throw Kind.FORBIDDEN.because("The city has reached its limit of " + MOST_ENTITIES + " entities.");
        }
        put(entity, whole.attributes().keySet());
    }

    /** @param named the attributes that the caller wants to write or delete */
    void put(Entity entity, Collection<String> named) {
        requireDescribed(entity, named);
        find(entity.id()).ifPresent(before -> requireSameNature(before, entity));
        requireNoPersonalNeighbour(entity);
        Map<String, Object> json = Json.of();
        entity.attributes().forEach((name, attribute) -> json.put(name, Attributes.json(attribute)));
        String text = Json.write(json);
        requireRoom(text);
        List<String> violations = shapes.apply(entity);
        Problem.require(violations.isEmpty(), "SHACL validation failed: " + String.join("; ", violations));
        change(entity.id(), Optional.of(entity));
        length += text.length();
        add(entity.id(), new Event.Described(entity));
    }

    void remove(String id) {
        if (entity(id).isPersonal()) { // it could be recreated without the personal flag, exposing its history
            throw Kind.FORBIDDEN.because(id + " is personal and cannot be deleted through this API.");
        }
        change(id, Optional.empty());
        add(id, new Event.Removed(id));
    }

    private void change(String id, Optional<Entity> after) {
        boolean rewires = Wiring.differs(find(id), after);
        if (rewires && !call.actor().is(Actor.Role.ADMINISTRATOR)) {
            throw Kind.FORBIDDEN.because("Only an administrator can add or delete devices, roads, corridors, districts"
                    + " and licences, or change their links, period, entry, measure or personal. " + id
                    + " was not changed.");
        }
        if (rewires) {
            events.add(authors.note(Authors.ofWiring(id)));
        }
        changed.put(id, after);
    }

    /** @param most the maximum number of documents in this collection */
    void keep(String shelf, String key, Object json, int most) {
        String text = Json.write(json);
        requireRoom(text);
        if (call.mirror().kept(shelf, key).isEmpty()
                && call.mirror().kept(shelf).size() >= most) {
            throw Kind.FORBIDDEN.because("The limit of " + most + " has been reached. Delete one first.");
        }
        add(Authors.ofDocument(shelf, key), new Event.Kept(shelf, key, Optional.of(text)));
    }

    void discard(String shelf, String key) {
        add(Authors.ofDocument(shelf, key), new Event.Kept(shelf, key, Optional.empty()));
    }

    private void add(String key, Event event) {
        events.add(authors.note(key));
        events.add(event);
    }

    void requireDescribed(Entity entity, Collection<String> named) {
        for (String name : named) {
            if (Vocabulary.TYPES.contains(entity.type()) && Vocabulary.LIVE.contains(name)
                    || state.reported(entity.id()).containsKey(name)) {
                throw Kind.UNSUPPORTED.because(name + " cannot be written here: readings come from their devices over"
                        + " MQTT, and commands from cases. Leave it out.");
            }
        }
    }

    private static void requireSameNature(Entity before, Entity after) {
        if (before.isPersonal() && !after.isPersonal()) {
            throw Kind.FORBIDDEN.because(before.id() + " is personal and must remain personal.");
        }
        if (!before.type().equals(after.type())) {
            throw Problem.unsupported("Changing an entity's type");
        }
    }

    /** Prevents a leak: the quality of a device's readings reveals how they compare with its neighbours' readings. */
    private void requireNoPersonalNeighbour(Entity entity) {
        List<String> before =
                find(entity.id()).map(it -> it.links(Terms.NEIGHBOURS)).orElse(List.of());
        for (String id : entity.links(Terms.NEIGHBOURS)) {
            if (!entity.isPersonal()
                    && !before.contains(id)
                    && find(id).filter(Entity::isPersonal).isPresent()) {
                throw Kind.FORBIDDEN.because(id + " is personal and cannot be the neighbour of a non-personal device.");
            }
        }
    }

    private void requireRoom(String text) {
        if (text.length() > LONGEST_DOCUMENT || length + text.length() > LONGEST_DRAFT) {
            throw Kind.TOO_LARGE.because("A document has at most " + LONGEST_DOCUMENT + " characters, and those of"
                    + " one request together " + LONGEST_DRAFT + ".");
        }
    }
}
