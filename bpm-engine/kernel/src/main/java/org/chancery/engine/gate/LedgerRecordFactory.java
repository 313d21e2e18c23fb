package org.chancery.engine.gate;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.DeflaterInputStream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.RecordId;
import org.chancery.engine.api.identity.ActorContext;
import org.chancery.engine.api.identity.CommandIdContext;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.api.value.CanonicalJson;
import org.chancery.engine.rowimage.GatedSchema;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.engine.spi.record.ParsedRecord;
import org.chancery.engine.spi.record.RecordDigests;
import org.chancery.ledger.GroupCipher;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.MemberSignature;
import org.chancery.ledger.RecordOpening;
import org.chancery.ledger.proof.NodeSigningKey;

/** Builds the record of a transaction: a public part (canonical JSON, RFC 8785) and an encrypted private part. Unless
 * all its events are public, the public part only commits to them, and their opening is in the private part. */
public final class LedgerRecordFactory {

    /**
     * The record format version; tables are versioned separately (ADR 0030). Increment it when the format changes, and
     * keep reading older versions. A mixed-version cluster writes the older format.
     */
    public static final int VERSION = 4;

    /** The oldest version that a node can apply, which release 1.0.0 wrote. */
    public static final int OLDEST_VERSION = 3;

    /** The bytes that a public record keeps free for the signatures of two members and a node. */
    private static final int SIGNATURE_ROOM = 2_200;

    private static final Duration LONGEST_TRANSACTION = Duration.ofMinutes(1);

    /** A record that is ready to be proposed, with the metadata that the database stores about it. */
    record PreparedRecord(
            LedgerEntry entry,
            String kind,
            List<String> caseNumbers,
            Map<String, CasePseudonymRegistry.CaseIdentity> cases) {}

    /**
     * Who has executed a transaction on a shared ledger.
     *
     * @param base the number of leaves that its database had applied while it held the transaction's locks
     */
    record Execution(String member, long base) {}

    private final String node;
    private final Clock clock;
    private final GatedSchema schema;
    private final GroupCipher cipher;
    private final Optional<NodeSigningKey> key;
    private final CasePseudonymRegistry names;
    private final SecureRandom random = new SecureRandom();
    private volatile RecordSigner signer = RecordSigner.NONE;

    /** @param key the key that signs this node's records; empty if they are unsigned */
    LedgerRecordFactory(
            String node, Clock clock, GatedSchema schema, GroupCipher cipher, Optional<NodeSigningKey> key) {
        this.node = node;
        this.clock = clock;
        this.schema = schema;
        this.cipher = cipher;
        this.key = key;
        this.names = new CasePseudonymRegistry(schema);
    }

    /** Sets the source of the organisations' signatures. */
    public void setSigner(RecordSigner organisations) {
        signer = organisations;
    }

    CasePseudonymRegistry names() {
        return names;
    }

    /**
     * Creates the record of an engine transaction. May add rows to the transaction: the salt of a new case, and its locks.
     *
     * @param execution empty unless the ledger is shared
     */
    PreparedRecord create(GateTransaction transaction, Connection connection, long term, Optional<Execution> execution)
            throws SQLException {
        transaction.releaseUnchangedCases();
        InactiveColumnFilter.strip(transaction, connection);
        Map<String, CasePseudonymRegistry.CaseIdentity> cases = new LinkedHashMap<>();
        for (BusinessTransition transition : transaction.transitions()) {
            if (transition.root().isPresent()
                    && !cases.containsKey(transition.root().get())) {
                String root = transition.root().get();
                cases.put(root, names.resolve(root, connection, transaction));
            }
        }
        RowChangeClassifier changes = new RowChangeClassifier(transaction.images());
        String kind =
                transaction.transitions().stream().anyMatch(one -> one.type().equals(ActiveSchemaVersion.CHANGED))
                        ? "schema"
                        : changes.kind(!transaction.transitions().isEmpty());
        List<BusinessTransition> compacted = TransitionCompactor.compact(transaction.transitions());
        Instant time =
                compacted.isEmpty() ? now() : recordTime(compacted.getFirst().at());
        compacted.addAll(changes.transitions(compacted.isEmpty(), time));
        if (kind.equals("deployment") || kind.equals("schema")) { // nodes and verifiers read these without an opening
            compacted.stream().filter(transition -> transition.root().isEmpty()).forEach(BusinessTransition::publish);
        }
        TransitionEncoder transitions = new TransitionEncoder(compacted, cases, time);
        Optional<byte[]> caseSalt = transitions.singleCase().map(CasePseudonymRegistry.CaseIdentity::salt);
        byte[] fresh = caseSalt.isPresent() ? new byte[0] : randomSeed();
        UUID id = CommandIdContext.next().orElseGet(UUID::randomUUID);
        byte[] seed = caseSalt.map(salt -> ValueCommitments.seed(salt, id)).orElse(fresh);
        transaction.recordLocks();
        PrivatePart part = new PrivatePart(
                cases.values().stream()
                        .map(CasePseudonymRegistry.CaseIdentity::number)
                        .distinct()
                        .toList(),
                ActorContext.current().map(Actor::actingPersonId),
                fresh,
                transitions.withheld().isEmpty() ? new byte[0] : CanonicalJson.write(transitions.withheld()),
                transaction.images(),
                transaction.restored(),
                transaction.archived(),
                transaction.history());
        ActiveSchemaVersion.require(connection, part.versions());
        Map<String, Object> common = transitions.commonMembers();
        // A step that signals other cases is still its actor's step in the first case.
        byte[] actorSalt = compacted.stream()
                .flatMap(transition -> transition.root().stream())
                .map(root -> cases.get(root).salt())
                .findFirst()
                .orElse(seed);
        ActorContext.current().ifPresent(actor -> common.put("actor", actorMembers(actor, actorSalt)));
        execution.ifPresent(by -> common.putAll(Map.of("executor", by.member(), "base", by.base())));
        Map<String, Object> members = header(id, kind, term, time);
        if (!transitions.isPublic()) {
            return new PreparedRecord(
                    toConfidentialEntry(id, members, common, transitions.encode(seed), part),
                    kind,
                    part.cases(),
                    cases);
        }
        members.putAll(common);
        return new PreparedRecord(toEntry(id, members, transitions.encode(seed), part), kind, part.cases(), cases);
    }

    /**
     * Dates a record after its transaction's work. Anyone can see when a leaf appears, so an earlier time would tell how
     * long the work took, and hence its service. Events that are far from the node's clock keep their simulated time.
     */
    private Instant recordTime(Instant firstEvent) {
        Instant start = firstEvent.truncatedTo(ChronoUnit.MILLIS);
        Instant now = now();
        return now.isAfter(start) && now.isBefore(start.plus(LONGEST_TRANSACTION)) ? now : start;
    }

    private byte[] randomSeed() {
        byte[] seed = new byte[ValueCommitments.SALT_LENGTH];
        random.nextBytes(seed);
        return seed;
    }

    private static Map<String, String> actorMembers(Actor actor, byte[] salt) {
        Map<String, String> members = new TreeMap<>();
        members.put("org", actor.organisation());
        members.put("key", RecordDigests.personKey(salt, actor.personId()));
        actor.agent().ifPresent(agent -> members.put("agent", RecordDigests.personKey(salt, agent.personId())));
        return members;
    }

    /** Creates an engine record without row changes, such as a barrier. */
    public LedgerEntry createEmpty(String kind, long term) {
        UUID id = UUID.randomUUID();
        Map<String, Object> members = header(id, kind, term, now());
        members.put("transitions", List.of());
        return new LedgerEntry(id, serialize(members), new byte[0]);
    }

    /**
     * Creates the genesis record, which contains all rows of the newly created schema.
     *
     * @param modules the result of {@link ActiveSchemaVersion#initialize}
     */
    public LedgerEntry createGenesis(List<RowImage> rows, List<Map<String, Object>> modules, long term) {
        Map<String, Object> created = Map.of("type", "schema-created", "schema", schema.toString(), "modules", modules);
        UUID id = UUID.randomUUID();
        return toEntry(
                id,
                header(id, "genesis", term, now()),
                List.of(created),
                new PrivatePart(List.of(), Optional.empty(), new byte[0], new byte[0], rows));
    }

    private Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.MILLIS);
    }

    private Map<String, Object> header(UUID id, String kind, long term, Instant time) {
        Map<String, Object> members = new TreeMap<>();
        members.put("v", VERSION);
        members.put("id", RecordId.format(id));
        members.put("kind", kind);
        members.put("node", node);
        members.put("term", term);
        members.put("time", time.toString());
        return members;
    }

    /** @param common the header of the opening */
    private LedgerEntry toConfidentialEntry(
            UUID id,
            Map<String, Object> members,
            Map<String, Object> common,
            List<Map<String, Object>> transitions,
            PrivatePart part) {
        RecordOpening opening = RecordOpening.create(Stream.concat(Stream.of(common), transitions.stream())
                .map(object -> new String(CanonicalJson.write(object), StandardCharsets.UTF_8))
                .toList());
        members.put("published", TransitionEncoder.published(transitions));
        byte[] rows = encode(part, members);
        RecordOpening signed = MemberSignature.replace(opening, sign(id, members, opening, rows));
        members.put("commitment", signed.commitment());
        byte[] encrypted = encrypt(id, signed.prependTo(rows), members);
        return new LedgerEntry(id, serialize(members), encrypted);
    }

    private LedgerEntry toEntry(
            UUID id, Map<String, Object> members, List<Map<String, Object>> transitions, PrivatePart part) {
        members.put("transitions", transitions);
        byte[] rows = encode(part, members);
        byte[] encrypted = encrypt(id, rows, members);
        if (CanonicalJson.write(members).length > Ledger.MAX_PUBLIC_BYTES - SIGNATURE_ROOM) {
            // statuses stay readable for offline verifiers, because they revoke earlier receipts
            members.put(
                    "transitions",
                    transitions.stream()
                            .filter(transition -> "status".equals(transition.get("type")))
                            .toList());
            members.put(ParsedRecord.DEFLATED, deflate(CanonicalJson.write(transitions)));
        }
        sign(id, members, RecordOpening.NONE, rows).forEach((role, signature) -> {
            if (role == MemberSignature.Role.EXECUTOR) {
                members.put("_jws", signature.jws());
            } else {
                Map<Object, Object> actor = new TreeMap<>((Map<?, ?>) members.get("actor"));
                actor.put("jws", signature.jws());
                members.put("actor", actor);
            }
        });
        return new LedgerEntry(id, serialize(members), encrypted);
    }

    private Map<MemberSignature.Role, MemberSignature> sign(
            UUID id, Map<String, Object> members, RecordOpening opening, byte[] rows) {
        return signer.sign(ActorContext.current(), () -> {
            Map<String, Object> leaf = new TreeMap<>(members);
            if (!opening.lines().isEmpty()) {
                leaf.put("commitment", opening.commitment());
            }
            return new UnsignedRecord(
                    id,
                    (String) members.get("time"),
                    new String(CanonicalJson.write(leaf), StandardCharsets.UTF_8),
                    opening,
                    rows);
        });
    }

    /**
     * Puts this node's name and signature on another organisation's confidential record. Its leaf would otherwise tell
     * everyone which organisation has a case. The organisations' signatures do not cover these members.
     */
    LedgerEntry relabel(LedgerEntry submitted, long term) {
        if (!RecordOpening.isConfidential(submitted.publicPart())) {
            return submitted;
        }
        Map<String, Object> members = new TreeMap<>();
        JsonCodec.parse(submitted.publicPart())
                .forEachEntry((name, value) -> members.put(name, ParsedRecord.toValue(value)));
        members.remove("signature");
        members.putAll(Map.of("node", node, "term", term));
        return new LedgerEntry(submitted.id(), serialize(members), submitted.privatePart());
    }

    /** @throws LedgerException.TooLarge if witnesses would refuse to inflate the result */
    private static String deflate(byte[] transitions) {
        if (transitions.length > ParsedRecord.MAX_INFLATED_BYTES) {
            throw new LedgerException.TooLarge("public", transitions.length, ParsedRecord.MAX_INFLATED_BYTES);
        }
        try (InputStream deflated = new DeflaterInputStream(new ByteArrayInputStream(transitions))) {
            return RecordDigests.base64Url(deflated.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Serialises the record and signs it if the node has a key. The signature covers all other members. */
    private byte[] serialize(Map<String, Object> members) {
        byte[] record = CanonicalJson.write(members);
        if (key.isEmpty()) {
            return record;
        }
        Map<String, Object> signed = new TreeMap<>(members);
        signed.put("signature", key.get().sign(record));
        return CanonicalJson.write(signed);
    }

    private byte[] encode(PrivatePart part, Map<String, Object> members) {
        long micros = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.parse((String) members.get("time")));
        return part.encode(schema, micros);
    }

    private byte[] encrypt(UUID id, byte[] plain, Map<String, Object> members) {
        byte[] encrypted = cipher.encrypt(id, plain);
        members.put("private", RecordDigests.hash(encrypted));
        return encrypted;
    }
}
