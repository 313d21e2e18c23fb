package org.chancery.features.city.twin.ngsi;

import static org.chancery.features.city.twin.NgsiService.MAX_ENTITIES;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.engine.api.Actor;
import org.chancery.features.city.twin.CityDomain;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityState;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.features.city.twin.ngsi.NgsiException.Kind;

/** Collects and validates the changes of one request. A rejected change leaves no trace. */
final class EntityChangeSet {

    private static final int MAX_DOCUMENT_LENGTH = 64 * 1024;
    private static final int MAX_TOTAL_LENGTH = 2 * 1024 * 1024;

    private final NgsiExchange exchange;
    private final CityState state;
    private final Function<CityEntity, List<String>> validator;
    private final NgsiAuditTrail audit;
    private final ObservationMapper observations;
    private final List<TwinEvent> events = new ArrayList<>();
    private final Map<String, Optional<CityEntity>> changed = new HashMap<>();
    private final int entityCount;
    private int length;
    private boolean topologyAllowed;

    EntityChangeSet(NgsiExchange exchange, Function<CityEntity, List<String>> validator, String node, Instant now) {
        this.exchange = exchange;
        this.state = exchange.readModel().now();
        this.validator = validator;
        this.audit = new NgsiAuditTrail(exchange, node, now);
        this.observations = new ObservationMapper(state.domains(), now);
        topologyAllowed = exchange.actor().hasRole(Actor.Role.ADMINISTRATOR);
        entityCount = state.entities().size();
    }

    List<TwinEvent> events() {
        return events;
    }

    /** Lets an operator change the topology, for an operation that derives the links itself. */
    void allowTopologyChanges() {
        topologyAllowed = true;
    }

    Optional<CityEntity> find(String id) {
        return changed.getOrDefault(id, state.entity(id));
    }

    CityEntity require(String id) {
        return find(id).orElseThrow(() -> NgsiException.notFound("entity " + id));
    }

    void create(EntityFragment fragment) {
        create(fragment.toEntity(fragment.requireId()));
    }

    void create(CityEntity entity) {
        if (find(entity.id()).isPresent()) {
            throw Kind.EXISTS.exception("Entity " + entity.id() + " already exists.");
        }
        if (entityCount + changed.size() >= MAX_ENTITIES) {
            throw Kind.FORBIDDEN.exception("The city has reached its limit of " + MAX_ENTITIES + " entities.");
        }
        put(entity, entity.attributes().keySet());
    }

    /** @param attributeNames the attributes that the caller wants to write or delete */
    void put(CityEntity entity, Collection<String> attributeNames) {
        requireWritable(entity, attributeNames);
        find(entity.id()).ifPresent(before -> requireCompatible(before, entity));
        find(entity.id()).ifPresent(before -> requireSamePlanWhileInForce(before, entity));
        requireNoPersonalNeighbour(entity);
        Map<String, Object> json = NgsiJson.of();
        entity.attributes().forEach((name, attribute) -> json.put(name, NgsiAttributeCodec.toJson(attribute)));
        String text = NgsiJson.write(json);
        checkSize(text);
        List<String> violations = validator.apply(entity);
        NgsiException.require(violations.isEmpty(), "SHACL validation failed: " + String.join("; ", violations));
        List<SensorReading> readings = observations.toReadings(entity, attributeNames);
        recordChange(entity.id(), Optional.of(entity));
        length += text.length();
        add(entity.id(), new TwinEvent.EntityUpserted(entity));
        events.addAll(readings);
    }

    void remove(String id) {
        if (require(id).isPersonal()) { // it could be recreated without the personal flag, exposing its history
            throw Kind.FORBIDDEN.exception(id + " is personal and cannot be deleted through this API.");
        }
        recordChange(id, Optional.empty());
        add(id, new TwinEvent.EntityRemoved(id));
    }

    private void recordChange(String id, Optional<CityEntity> after) {
        boolean changesTopology = ProtectedEntityAttributes.differs(find(id), after, state.domains());
        if (changesTopology && !topologyAllowed) {
            throw Kind.FORBIDDEN.exception(
                    "Only an administrator can add or delete devices, roads, corridors, districts"
                            + " and licences, or change their links, period, entry, measure or personal. " + id
                            + " was not changed.");
        }
        if (changesTopology) {
            events.add(audit.toEvent(NgsiAuditTrail.topologyKey(id)));
        }
        changed.put(id, after);
    }

    /** @param limit the maximum number of documents in this collection */
    void putDocument(String collection, String key, Object json, int limit) {
        String text = NgsiJson.write(json);
        checkSize(text);
        if (exchange.readModel().document(collection, key).isEmpty()
                && exchange.readModel().documents(collection).size() >= limit) {
            throw Kind.FORBIDDEN.exception("The limit of " + limit + " has been reached. Delete one first.");
        }
        add(
                NgsiAuditTrail.documentKey(collection, key),
                new TwinEvent.DocumentStored(collection, key, Optional.of(text)));
    }

    void deleteDocument(String collection, String key) {
        add(
                NgsiAuditTrail.documentKey(collection, key),
                new TwinEvent.DocumentStored(collection, key, Optional.empty()));
    }

    private void add(String key, TwinEvent event) {
        events.add(audit.toEvent(key));
        events.add(event);
    }

    void requireWritable(CityEntity entity, Collection<String> attributeNames) {
        if (state.domains().isFrom(entity.type(), CityDomain.Source.NGSI_LD)) {
            return;
        }
        for (String name : attributeNames) {
            if (state.domains().reading(entity.type(), name).isPresent()
                    || NgsiVocabulary.TYPES.contains(entity.type()) && NgsiVocabulary.DYNAMIC_ATTRIBUTES.contains(name)
                    || state.reported(entity.id()).containsKey(name)) {
                throw Kind.UNSUPPORTED.exception(name + " cannot be written here: readings come from their devices over"
                        + " MQTT, and commands from cases. Leave it out.");
            }
        }
    }

    private static void requireCompatible(CityEntity before, CityEntity after) {
        if (before.isPersonal() && !after.isPersonal()) {
            throw Kind.FORBIDDEN.exception(before.id() + " is personal and must remain personal.");
        }
        if (!before.type().equals(after.type())) {
            throw NgsiException.unsupported("Changing an entity's type");
        }
    }

    private void requireSamePlanWhileInForce(CityEntity before, CityEntity after) {
        boolean changesPlan = !before.links(CityVocabulary.DIVERSION).equals(after.links(CityVocabulary.DIVERSION));
        if (changesPlan && CorridorHandler.hasActiveMeasure(state, before)) {
            throw Kind.EXISTS.exception(
                    "The plan of " + before.id() + " is in force. Change it after the case has ended it.");
        }
    }

    /** Prevents a leak: the quality of a device's readings reveals how they compare with its neighbours' readings. */
    private void requireNoPersonalNeighbour(CityEntity entity) {
        List<String> before =
                find(entity.id()).map(it -> it.links(CityVocabulary.NEIGHBOURS)).orElse(List.of());
        for (String id : entity.links(CityVocabulary.NEIGHBOURS)) {
            if (!entity.isPersonal()
                    && !before.contains(id)
                    && find(id).filter(CityEntity::isPersonal).isPresent()) {
                throw Kind.FORBIDDEN.exception(
                        id + " is personal and cannot be the neighbour of a non-personal device.");
            }
        }
    }

    /** Returns whether one more entity of the greatest size fits. */
    boolean hasRoom() {
        return length + MAX_DOCUMENT_LENGTH <= MAX_TOTAL_LENGTH;
    }

    private void checkSize(String text) {
        if (text.length() > MAX_DOCUMENT_LENGTH || length + text.length() > MAX_TOTAL_LENGTH) {
            throw Kind.TOO_LARGE.exception("A document has at most " + MAX_DOCUMENT_LENGTH + " characters, and those of"
                    + " one request together " + MAX_TOTAL_LENGTH + ".");
        }
    }
}
