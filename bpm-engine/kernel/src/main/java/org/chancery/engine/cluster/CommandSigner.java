package org.chancery.engine.cluster;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.command.ServiceCall;
import org.chancery.engine.command.ServiceInvoker;
import org.chancery.engine.gate.OpenedRecord;
import org.chancery.engine.gate.RecordSigner;
import org.chancery.engine.gate.UnsignedRecord;
import org.chancery.engine.rowimage.GatedSchema;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.Consortium;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.MemberRoster;
import org.chancery.ledger.MemberSignature;
import org.chancery.ledger.TextSanitizer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has each user's records signed by their own organisation. The leader executes a forwarded command and builds its
 * record, and then shows that record to the node that forwarded the command. That node signs only while it waits for the
 * command, and only if the record does what the command asks for. The leader signs for its own users. Thread-safe.
 */
public final class CommandSigner implements RecordSigner {

    /** The messaging topic for requests to sign. */
    public static final String TOPIC = "sign-record";

    private static final Logger LOG = LoggerFactory.getLogger(CommandSigner.class);

    /** The leader holds the transaction's locks for this long. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Bound while this thread executes another node's command. */
    private static final ScopedValue<Boolean> FORWARDED = ScopedValue.newInstance();

    private final Ledger ledger;
    private final Map<UUID, ServiceCall> pending = new ConcurrentHashMap<>();

    /** Compares a record with the command that is said to have caused it, using this node's own data. */
    @FunctionalInterface
    public interface RecordMatcher {

        /** Returns how they differ, without personal data; empty if the record may be signed. */
        Optional<String> findMismatch(UUID commandId, ServiceCall command, OpenedRecord record);
    }

    public CommandSigner(Ledger ledger) {
        this.ledger = ledger;
    }

    @Override
    public Optional<MemberSignature> sign(Actor actor, Supplier<UnsignedRecord> record) {
        return ledger.consortium()
                .flatMap(consortium -> consortium.roster().map(roster -> {
                    MemberRoster.Member owner = roster.findByDepartment(actor.organisation())
                            .orElseThrow(() -> new NotPermitted(
                                    "consortium.no-member", Map.of("department", actor.organisation())));
                    if (!owner.nodeKeys().containsKey(consortium.node())) {
                        return requestSignature(
                                owner.nodeKeys().keySet().iterator().next(), record.get());
                    }
                    if (roster.isShared() && FORWARDED.isBound()) {
                        throw otherMember();
                    }
                    return consortium.sign(record.get().claims(roster.log(), owner.name()));
                }));
    }

    /** The signature is not verified here, because the ledger does that before it proposes the record. */
    private MemberSignature requestSignature(String node, UnsignedRecord record) {
        try {
            byte[] jws = ledger.messaging().orElseThrow().request(node, TOPIC, record.encode(), TIMEOUT);
            return MemberSignature.parse(new String(jws, StandardCharsets.US_ASCII))
                    .orElseThrow(CommandSigner::notSigned);
        } catch (LedgerException.Unavailable e) {
            LOG.info("{} was asked to sign a record: {}", node, e.getMessage());
            throw notSigned();
        }
    }

    /**
     * Sends a command of this node to the leader, and is ready to sign its records until that returns.
     *
     * @throws NotPermitted if its user belongs to another organisation
     */
    <T> T whilePending(UUID id, ServiceCall command, Supplier<T> send) {
        if (belongsToThisNode(ledger, command).equals(Optional.of(false))) {
            throw otherMember();
        }
        pending.put(id, command);
        try {
            return send.get();
        } finally {
            pending.remove(id);
        }
    }

    /**
     * Executes another node's command on the leader.
     *
     * @throws NotPermitted if it is in the name of one of the leader's own users
     */
    static Object executeForwarded(Ledger ledger, ServiceCall command, ServiceInvoker next) {
        if (belongsToThisNode(ledger, command).orElse(false)) {
            throw otherMember();
        }
        return ScopedValue.where(FORWARDED, true).call(() -> next.invoke(command));
    }

    /** Returns empty unless the ledger is shared, and one of its organisations answers for the command's user. */
    private static Optional<Boolean> belongsToThisNode(Ledger ledger, ServiceCall command) {
        return ledger.consortium()
                .flatMap(consortium -> consortium
                        .roster()
                        .filter(MemberRoster::isShared)
                        .flatMap(roster ->
                                command.actor().flatMap(actor -> roster.findByDepartment(actor.organisation())))
                        .map(owner -> owner.nodeKeys().containsKey(consortium.node())));
    }

    /** Starts to answer the leader's requests. An empty response is a refusal. */
    public void serve(ClusterMessaging members, GatedSchema schema, RecordMatcher matcher) {
        ledger.consortium()
                .ifPresent(consortium -> members.registerHandler(
                        TOPIC,
                        request -> consortium
                                .roster()
                                .flatMap(roster -> signIfRequested(
                                        consortium, roster, OpenedRecord.decode(request, schema), matcher))
                                .map(signature -> signature.jws().getBytes(StandardCharsets.US_ASCII))
                                .orElse(new byte[0])));
    }

    private Optional<MemberSignature> signIfRequested(
            Consortium consortium, MemberRoster roster, OpenedRecord record, RecordMatcher matcher) {
        Optional<String> mismatch = Optional.of("no command of its user is waiting");
        for (Map.Entry<UUID, ServiceCall> command : findCandidates(record).entrySet()) {
            mismatch = matcher.findMismatch(command.getKey(), command.getValue(), record);
            if (mismatch.isEmpty()) {
                return roster.findByNode(consortium.node())
                        .map(own -> consortium.sign(record.claims(roster.log(), own.name())));
            }
        }
        LOG.warn(
                "Refused to sign a record: {}. If this repeats, the leader may be lying (docs/how-to/share-a-ledger.md)",
                TextSanitizer.sanitize(mismatch.orElseThrow()));
        return Optional.empty();
    }

    /** Only a command's first record has its id. A later one may belong to any waiting command of its user. */
    private Map<UUID, ServiceCall> findCandidates(OpenedRecord record) {
        Map<UUID, ServiceCall> candidates = new HashMap<>(pending);
        if (candidates.containsKey(record.id())) {
            candidates.keySet().retainAll(Set.of(record.id()));
        }
        candidates
                .values()
                .removeIf(command -> command.actor()
                        .filter(user -> record.part().actor().equals(Optional.of(user.personId()))
                                && record.actor("org").equals(user.organisation()))
                        .isEmpty());
        return candidates;
    }

    private static NotPermitted otherMember() {
        return new NotPermitted("consortium.other-member", Map.of());
    }

    private static NotPermitted notSigned() {
        return new NotPermitted("consortium.not-signed", Map.of());
    }
}
