package org.chancery.engine.gate;

import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.chancery.engine.Actor;
import org.chancery.engine.RecordId;
import org.chancery.engine.identity.ActId;
import org.chancery.engine.identity.Acting;
import org.chancery.engine.image.RowImage;
import org.chancery.engine.image.Schema;
import org.chancery.ledger.Entry;
import org.chancery.ledger.GroupCipher;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.NodeKey;

/** Builds the record of a transaction: a public part (canonical JSON, RFC 8785) and an encrypted private part. */
public final class Records {

    /**
     * The record format version; tables are versioned separately (ADR 0030). Increment it when the format changes, and
     * keep reading older versions. A mixed-version cluster writes the older format.
     */
    public static final int VERSION = 3;

    /** A record that is ready to be proposed, with the metadata that the database stores about it. */
    record Draft(Entry entry, String kind, Map<String, CaseNames.Name> cases) {
        List<String> numbers() {
            return cases.values().stream()
                    .map(CaseNames.Name::number)
                    .distinct()
                    .toList();
        }
    }

    private final String node;
    private final Clock clock;
    private final Schema schema;
    private final GroupCipher cipher;
    private final Optional<NodeKey> key;
    private final CaseNames names;
    private final SecureRandom random = new SecureRandom();

    /** @param key the key that signs this node's records; empty if they are unsigned */
    Records(String node, Clock clock, Schema schema, GroupCipher cipher, Optional<NodeKey> key) {
        this.node = node;
        this.clock = clock;
        this.schema = schema;
        this.cipher = cipher;
        this.key = key;
        this.names = new CaseNames(schema);
    }

    CaseNames names() {
        return names;
    }

    /** Creates the record of an engine transaction. May add a row to the transaction: the salt of a new case. */
    Draft of(GateTransaction transaction, Connection real, long term) throws SQLException {
        EarlyCells.takeBack(transaction.images(), real);
        Map<String, CaseNames.Name> cases = new LinkedHashMap<>();
        for (Transition transition : transaction.transitions()) {
            if (transition.root().isPresent()
                    && !cases.containsKey(transition.root().get())) {
                String root = transition.root().get();
                cases.put(root, names.of(root, real, transaction.images()));
            }
        }
        RowChanges changes = new RowChanges(transaction.images());
        String kind =
                transaction.transitions().stream().anyMatch(one -> one.type().equals(VersionInForce.CHANGED))
                        ? "schema"
                        : changes.kind(!transaction.transitions().isEmpty());
        List<Transition> told = Passages.of(transaction.transitions());
        Instant time = told.isEmpty() ? now() : told.getFirst().at().truncatedTo(ChronoUnit.MILLIS);
        told.addAll(changes.transitions(told.isEmpty(), time));
        PublicTransitions transitions = new PublicTransitions(told, cases, time);
        Optional<byte[]> caseSalt = transitions.theCase().map(CaseNames.Name::salt);
        byte[] fresh = caseSalt.isPresent() ? new byte[0] : freshSeed();
        UUID id = ActId.next().orElseGet(UUID::randomUUID);
        byte[] seed = caseSalt.map(salt -> Commitments.seed(salt, id)).orElse(fresh);
        PrivatePart part = new PrivatePart(
                cases.values().stream().map(CaseNames.Name::number).distinct().toList(),
                Acting.current().map(Actor::personId),
                fresh,
                transitions.withheld().isEmpty() ? new byte[0] : CanonicalJson.write(transitions.withheld()),
                new byte[0],
                transaction.images());
        VersionInForce.require(real, part.version());
        Map<String, Object> members = head(id, kind, term, time);
        members.putAll(transitions.common());
        Acting.current().ifPresent(actor -> members.put("actor", actor(actor, caseSalt.orElse(seed))));
        return new Draft(entry(id, members, transitions.own(seed), part), kind, cases);
    }

    private byte[] freshSeed() {
        byte[] seed = new byte[Commitments.SALT_LENGTH];
        random.nextBytes(seed);
        return seed;
    }

    private static Map<String, String> actor(Actor actor, byte[] salt) {
        return Map.of("org", actor.organisation(), "key", Digests.personKey(salt, actor.personId()));
    }

    /** Creates an engine record without row changes, such as a barrier. */
    public Entry bare(String kind, long term) {
        UUID id = UUID.randomUUID();
        Map<String, Object> members = head(id, kind, term, now());
        members.put("transitions", List.of());
        return new Entry(id, written(members), new byte[0]);
    }

    /**
     * Creates the genesis record, which contains all rows of the newly created schema.
     *
     * @param raised the result of {@link VersionInForce#raise}; a ledger may start at a later schema version
     */
    public Entry genesis(List<RowImage> rows, Optional<Map<String, Object>> raised, long term) {
        Map<String, Object> created = new TreeMap<>(Map.of("type", "schema-created", "schema", schema.toString()));
        raised.ifPresent(created::putAll);
        UUID id = UUID.randomUUID();
        return entry(
                id,
                head(id, "genesis", term, now()),
                List.of(created),
                new PrivatePart(List.of(), Optional.empty(), new byte[0], new byte[0], new byte[0], rows));
    }

    private Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.MILLIS);
    }

    private Map<String, Object> head(UUID id, String kind, long term, Instant time) {
        Map<String, Object> members = new TreeMap<>();
        members.put("v", VERSION);
        members.put("id", RecordId.text(id));
        members.put("kind", kind);
        members.put("node", node);
        members.put("term", term);
        members.put("time", time.toString());
        return members;
    }

    private Entry entry(UUID id, Map<String, Object> members, List<Map<String, Object>> transitions, PrivatePart part) {
        members.put("transitions", transitions);
        byte[] sealed = seal(id, part, members);
        byte[] bytes = written(members);
        if (bytes.length > Ledger.MAX_PUBLIC_BYTES) {
            byte[] details = CanonicalJson.write(transitions);
            members.put("transitions", statuses(transitions));
            members.put("transitionCount", transitions.size());
            members.put("transitionsHash", Digests.hash(details));
            sealed = seal(id, part.with(details), members);
            bytes = written(members);
        }
        return new Entry(id, bytes, sealed);
    }

    /** Returns the status transitions if they fit. They stay public because they revoke earlier receipts. */
    private static List<Map<String, Object>> statuses(List<Map<String, Object>> transitions) {
        List<Map<String, Object>> statuses = transitions.stream()
                .filter(transition -> "status".equals(transition.get("type")))
                .toList();
        return CanonicalJson.write(statuses).length > Ledger.MAX_PUBLIC_BYTES / 2 ? List.of() : statuses;
    }

    /** Serialises the record and signs it if the node has a key. The signature covers all other members. */
    private byte[] written(Map<String, Object> members) {
        byte[] record = CanonicalJson.write(members);
        if (key.isEmpty()) {
            return record;
        }
        Map<String, Object> signed = new TreeMap<>(members);
        signed.put("signature", key.get().sign(record));
        return CanonicalJson.write(signed);
    }

    private byte[] seal(UUID id, PrivatePart part, Map<String, Object> members) {
        long micros = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.parse((String) members.get("time")));
        byte[] sealed = cipher.seal(id, part.encode(schema, micros));
        members.put("private", Digests.hash(sealed));
        return sealed;
    }
}
