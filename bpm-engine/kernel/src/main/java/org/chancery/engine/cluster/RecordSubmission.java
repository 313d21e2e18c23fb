package org.chancery.engine.cluster;

import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.gate.CommitGate;
import org.chancery.engine.spi.sql.CommitRejectedException;
import org.chancery.ledger.AppendResult;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.LedgerException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries the records that a standby of a shared ledger has executed to the leader, which orders them. The standby
 * believes the leader's answer only when its own ledger has the record. Thread-safe.
 *
 * <p>A request is the record's id (16 bytes), the term (8), the leaf's length (4), the leaf and the private part.
 */
public final class RecordSubmission implements CommitGate.RecordSubmitter {
    /** The messaging topic. */
    public static final String TOPIC = "submit-record";

    private static final Logger LOG = LoggerFactory.getLogger(RecordSubmission.class);
    /** The transaction holds its locks for up to twice this long. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final int HEADER_BYTES = 28;

    private final Ledger ledger;
    private final ClusterMessaging members;
    private final CommitGate gate;
    private final DataSource database;
    private final Consumer<Set<String>> onApplied;

    /**
     * Also registers this node to commit submitted records while it is the leader.
     *
     * @param database the ungated database
     * @param onApplied receives the tables that another organisation's record has changed
     */
    public RecordSubmission(Ledger ledger, CommitGate gate, DataSource database, Consumer<Set<String>> onApplied) {
        this.ledger = ledger;
        this.members = ledger.messaging().orElseThrow();
        this.gate = gate;
        this.database = database;
        this.onApplied = onApplied;
        members.registerHandler(TOPIC, this::handleRequest);
    }

    public static byte[] encode(LedgerEntry entry, long term) {
        return ByteBuffer.allocate(HEADER_BYTES + entry.publicPart().length + entry.privatePart().length)
                .putLong(entry.id().getMostSignificantBits())
                .putLong(entry.id().getLeastSignificantBits())
                .putLong(term)
                .putInt(entry.publicPart().length)
                .put(entry.publicPart())
                .put(entry.privatePart())
                .array();
    }

    @Override
    public AppendResult submit(LedgerEntry entry, long term) {
        String leader = members.leader()
                .filter(node -> !node.equals(members.self()))
                .orElseThrow(() -> new EngineException.NotCurrent(null));
        try {
            CommandCodec.decodeResponse(members.request(leader, TOPIC, encode(entry, term), TIMEOUT), void.class);
            return awaitLeaf(entry);
        } catch (EngineException.NotCurrent overtaken) {
            throw CommitGate.conflict();
        } catch (LedgerException | IllegalArgumentException unanswered) {
            throw new EngineException.UnknownOutcome(entry.id(), unanswered);
        }
    }

    /** An earlier attempt of the same command may have taken the id. */
    private AppendResult awaitLeaf(LedgerEntry entry) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (ledger.find(entry.id()).isEmpty() && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
        return ledger.find(entry.id())
                .filter(leaf -> Arrays.equals(ledger.leaf(leaf.index()).privatePart(), entry.privatePart()))
                .orElseThrow(() -> new EngineException.UnknownOutcome(entry.id(), null));
    }

    private byte[] handleRequest(byte[] request) {
        ByteBuffer in = ByteBuffer.wrap(request);
        UUID id = new UUID(in.getLong(), in.getLong());
        long term = in.getLong();
        int end = Objects.checkIndex(HEADER_BYTES + in.getInt(), request.length);
        LedgerEntry entry = new LedgerEntry(
                id, Arrays.copyOfRange(request, HEADER_BYTES, end), Arrays.copyOfRange(request, end, request.length));
        if (!ledger.memberScope().isShared()) { // nothing would validate its rows
            return CommandCodec.encode(new EngineException.NotCurrent(null));
        }
        try (Connection connection = database.getConnection()) {
            connection.setAutoCommit(false);
            onApplied.accept(gate.commitSubmitted(connection, entry, term));
            return CommandCodec.encode(new CommandCodec.Response(null, 0));
        } catch (SQLException | RuntimeException e) {
            return CommandCodec.encode(CommitRejectedException.findReason(e).orElseGet(() -> {
                LOG.warn(
                        "A record of another organisation could not be committed: {}",
                        e.getClass().getSimpleName());
                return new EngineException.UnknownOutcome(id, e);
            }));
        }
    }
}
