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
import org.chancery.ledger.MemberSignature.Role;
import org.chancery.ledger.TextSanitizer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has each record signed by the organisation that executes it, and by that of its user. The executor of a forwarded
 * command shows the finished record to the node that has forwarded it. That node signs only while it waits for the command,
 * and only if the record does what the command asks for. Thread-safe.
 */
public final class CommandSigner implements RecordSigner {
    /** The messaging topic for requests to sign. */
    public static final String TOPIC = "sign-record";

    private static final Logger LOG = LoggerFactory.getLogger(CommandSigner.class);

    /** The executor holds the transaction's locks for this long. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Bound while this thread executes another node's command. */
    private static final ScopedValue<Boolean> FORWARDED = ScopedValue.newInstance();

    private final Ledger ledger;
    private final Map<UUID, PendingCommand> pending = new ConcurrentHashMap<>();

    /** @param executor the organisation to which it was sent */
    private record PendingCommand(ServiceCall call, String executor) {}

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
    public Map<Role, MemberSignature> sign(Optional<Actor> actor, Supplier<UnsignedRecord> unsigned) {
        Optional<MemberRoster> inForce = ledger.consortium()
                .flatMap(Consortium::roster)
                .filter(roster -> roster.isShared() || actor.isPresent());
        if (inForce.isEmpty()) {
            return Map.of();
        }
        MemberRoster roster = inForce.get();
        Consortium consortium = ledger.consortium().orElseThrow();
        MemberRoster.Member own = roster.findByNode(consortium.node()).orElseThrow(CommandSigner::notSigned);
        Optional<MemberRoster.Member> users = actor.map(user -> roster.findByDepartment(user.organisation())
                .orElseThrow(
                        () -> new NotPermitted("consortium.no-member", Map.of("department", user.organisation()))));
        UnsignedRecord record = unsigned.get();
        MemberSignature signature = consortium.sign(record.claims(roster.log(), own.name()));
        if (users.isEmpty()) {
            return Map.of(Role.EXECUTOR, signature);
        }
        if (!users.get().equals(own)) {
            return Map.of(
                    Role.EXECUTOR,
                    signature,
                    Role.USER,
                    requestSignature(users.get().node(), record));
        }
        if (roster.isShared() && FORWARDED.isBound()) {
            throw otherMember();
        }
        return Map.of(Role.USER, signature);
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

    /** Sends a command of this node to another organisation, and is ready to sign its records until that returns. */
    <T> T whilePending(UUID id, ServiceCall command, MemberRoster.Member executor, Supplier<T> send) {
        pending.put(id, new PendingCommand(command, executor.name()));
        try {
            return send.get();
        } finally {
            pending.remove(id);
        }
    }

    /** Executes another node's command, which must not get this organisation's signature for a user. */
    static Object executeForwarded(ServiceCall command, ServiceInvoker next) {
        return ScopedValue.where(FORWARDED, true).call(() -> next.invoke(command));
    }

    /** Starts to answer the executors' requests. An empty response is a refusal. */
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
                "Refused to sign a record: {}. If this repeats, the organisation that has executed it may be lying (docs/how-to/share-a-ledger.md)",
                TextSanitizer.sanitize(mismatch.orElseThrow()));
        return Optional.empty();
    }

    /** Only a command's first record has its id. A later one may belong to any waiting command of its user. */
    private Map<UUID, ServiceCall> findCandidates(OpenedRecord record) {
        Map<UUID, ServiceCall> candidates = new HashMap<>();
        pending.forEach((id, command) -> {
            if (command.executor().equals(record.executor())) {
                candidates.put(id, command.call());
            }
        });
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

    static NotPermitted otherMember() {
        return new NotPermitted("consortium.other-member", Map.of());
    }

    private static NotPermitted notSigned() {
        return new NotPermitted("consortium.not-signed", Map.of());
    }
}
