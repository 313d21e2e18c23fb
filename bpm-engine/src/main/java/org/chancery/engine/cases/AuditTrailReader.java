package org.chancery.engine.cases;

import static org.chancery.engine.json.JsonCodec.JSON;

import com.fasterxml.jackson.core.type.TypeReference;
import java.io.IOException;
import java.sql.Connection;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.chancery.engine.CaseService.Step;
import org.chancery.engine.EngineException;
import org.chancery.engine.authorization.CaseAccessPolicy.Visibility;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.model.DeploymentResourceCache;
import org.chancery.engine.persistence.CaseEntity;
import org.chancery.engine.persistence.CaseLeafRepository;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;

/** Reads a case's transitions from the ledger. Leaves are immutable, so parsed records are cached. */
final class AuditTrailReader {

    private static final TypeReference<Map<String, Object>> OBJECT = new TypeReference<>() {};
    private static final TypeReference<List<Map<String, Object>>> OBJECTS = new TypeReference<>() {};
    private static final TypeReference<Map<String, Map<String, Object>>> WITHHELD = new TypeReference<>() {};
    private static final Set<String> COMMON = Set.of("case", "process", "version", "model");
    /** JSON members that have their own field in a step, or that only a verifier needs. */
    private static final Set<String> EXCLUDED_FROM_DETAILS =
            Set.of("type", "at", "element", "case", "instance", "process", "model");

    private final Ledger ledger;
    private final DeploymentResourceCache files;
    private final Function<Leaf, Optional<PrivatePart>> decryptor;
    private final ParsedLeafCache<ParsedRecord> cache = new ParsedLeafCache<>();

    /**
     * A leaf's public transitions, its withheld values (by transition number and path), actor, organisation and time.
     */
    private record ParsedRecord(
            List<Map<String, Object>> transitions,
            Map<String, Map<String, Object>> withheld,
            String actor,
            String organisation,
            String time) {

        /** Returns an uncached copy of a transition with the withheld values that the viewer may see. */
        Map<String, Object> visibleTransition(int number, Visibility visibility) {
            Map<String, Object> visible = copy(transitions.get(number));
            withheld.getOrDefault(Integer.toString(number), Map.of()).forEach((path, value) -> {
                if (visibility.canSeeWithheld(path)) {
                    put(visible, path, value);
                }
            });
            return visible;
        }
    }

    /** @param decryptor decrypts a leaf's private part */
    AuditTrailReader(Ledger ledger, DeploymentResourceCache files, Function<Leaf, Optional<PrivatePart>> decryptor) {
        this.ledger = ledger;
        this.files = files;
        this.decryptor = decryptor;
    }

    /** Returns the case's steps, including the non-public values that the viewer may see. */
    List<Step> read(Connection connection, CaseEntity caseEntity, Visibility visibility) {
        CaseLeafRepository leaves = new CaseLeafRepository(connection);
        Optional<String> pseudonym = leaves.pseudonym(caseEntity.rootId());
        Map<String, String> names = files.process(caseEntity.definitionId()).names();
        return leaves.findByCase(caseEntity.number()).stream()
                .flatMap(leaf -> {
                    ParsedRecord record = loadRecord(leaf);
                    return IntStream.range(0, record.transitions().size())
                            .mapToObj(number -> record.visibleTransition(number, visibility))
                            .filter(transition -> pseudonym.isEmpty()
                                    || pseudonym.get().equals(transition.getOrDefault("case", pseudonym.get())))
                            .map(transition -> toStep(leaf, record, transition, names));
                })
                .toList();
    }

    boolean containsLeaf(Connection connection, CaseEntity caseEntity, long leaf) {
        return new CaseLeafRepository(connection)
                .findByCase(caseEntity.number())
                .contains(leaf);
    }

    private ParsedRecord loadRecord(long index) {
        Optional<ParsedRecord> cached = cache.find(index);
        if (cached.isPresent()) {
            return cached.get();
        }
        Leaf leaf = ledger.leaf(index);
        Optional<PrivatePart> part = decryptor.apply(leaf);
        ParsedRecord record = parse(leaf, part);
        cache.put(index, record, sourceLength(leaf, part));
        return record;
    }

    /** Returns the size in bytes of the data from which a record's transitions are parsed. */
    private static long sourceLength(Leaf leaf, Optional<PrivatePart> part) {
        return leaf.publicPart().length
                + part.map(found -> (long) found.details().length + found.withheld().length)
                        .orElse(0L);
    }

    private static ParsedRecord parse(Leaf leaf, Optional<PrivatePart> part) {
        try {
            Map<String, Object> members = JSON.readValue(leaf.publicPart(), OBJECT);
            Map<?, ?> actor = members.get("actor") instanceof Map<?, ?> found ? found : Map.of();
            return new ParsedRecord(
                    transitions(members, part),
                    withheld(part),
                    part.flatMap(PrivatePart::actor).orElse(""),
                    text(actor.get("org")),
                    text(members.get("time")));
        } catch (IOException e) {
            throw new EngineException.Failed("leaf " + leaf.index() + " is not a record", e);
        }
    }

    /** Parses the transitions, filling in missing common members from the record. */
    private static List<Map<String, Object>> transitions(Map<String, Object> members, Optional<PrivatePart> part)
            throws IOException {
        Map<String, Object> common = new HashMap<>(members);
        common.keySet().retainAll(COMMON);
        byte[] details = part.map(PrivatePart::details).orElse(new byte[0]);
        List<Map<String, Object>> transitions = details.length > 0
                ? JSON.readValue(details, OBJECTS)
                : JSON.convertValue(members.getOrDefault("transitions", List.of()), OBJECTS);
        transitions.forEach(transition -> common.forEach(transition::putIfAbsent));
        transitions.forEach(AuditTrailReader::listAssignedNames);
        return transitions;
    }

    /** Replaces commitments, which belong in receipts, with the assigned names, including public variables. */
    private static void listAssignedNames(Map<String, Object> transition) {
        Set<String> names = new TreeSet<>(keysOf(transition.get("set")));
        if ("variable".equals(transition.get("type"))) {
            names.addAll(keysOf(transition.get("facts")));
        }
        if (!names.isEmpty()) {
            transition.put("set", List.copyOf(names));
        }
    }

    @SuppressWarnings("unchecked")
    private static Set<String> keysOf(Object object) {
        return object == null ? Set.of() : ((Map<String, Object>) object).keySet();
    }

    private static Map<String, Map<String, Object>> withheld(Optional<PrivatePart> part) throws IOException {
        byte[] withheld = part.map(PrivatePart::withheld).orElse(new byte[0]);
        return withheld.length > 0 ? JSON.readValue(withheld, WITHHELD) : Map.of();
    }

    /** Copies a transition, including the nested maps that {@link #put} modifies. */
    private static Map<String, Object> copy(Map<?, ?> transition) {
        Map<String, Object> copy = new HashMap<>();
        transition.forEach((name, value) ->
                copy.put((String) name, value instanceof Map<?, ?> map ? copy(map) : value));
        return copy;
    }

    /** Inserts a withheld value where it would appear if it were public. */
    private static void put(Map<String, Object> transition, String path, Object value) {
        int dot = path.indexOf('.');
        String outer = dot < 0 ? "" : path.substring(0, dot);
        Map<String, Object> target =
                Set.of("facts", "was", "now").contains(outer) ? transition : childMap(transition, "decision");
        (dot < 0 ? target : childMap(target, outer)).put(path.substring(dot + 1), value);
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> childMap(Map<String, Object> outer, String member) {
        return (Map<String, Object>) outer.computeIfAbsent(member, name -> new HashMap<String, Object>());
    }

    private static Step toStep(
            long leaf, ParsedRecord record, Map<String, Object> transition, Map<String, String> names) {
        String element = text(transition.get("element"));
        Map<String, Object> details = new HashMap<>(transition);
        details.keySet().removeAll(EXCLUDED_FROM_DETAILS);
        return new Step(
                leaf,
                Instant.parse(text(transition.getOrDefault("at", record.time()))),
                text(transition.get("type")),
                element,
                names.getOrDefault(element, ""),
                record.actor(),
                record.organisation(),
                details);
    }

    private static String text(Object value) {
        return value == null ? "" : value.toString();
    }
}
