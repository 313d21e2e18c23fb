package org.chancery.engine.cluster;

import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.chancery.engine.EngineException;
import org.chancery.engine.identity.ActId;
import org.chancery.engine.identity.Trace;
import org.chancery.ledger.Committed;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Members;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes each command exactly once on the leader, however often it is sent. While the gate is open all earlier
 * outcomes are settled, so a record with the command's id either exists or never will.
 */
final class ActDesk {

    private static final Logger LOG = LoggerFactory.getLogger(ActDesk.class);

    private final Desks desks;
    private final Ledger ledger;
    private final BooleanSupplier open;
    private final Map<UUID, CompletableFuture<String>> underWay = new ConcurrentHashMap<>();

    /** @param open whether this node can currently write */
    ActDesk(Desks desks, Ledger ledger, BooleanSupplier open) {
        this.desks = desks;
        this.ledger = ledger;
        this.open = open;
    }

    /**
     * @param fresh true if the command cannot have been sent before; forwarded commands may arrive late or twice
     * @throws EngineException.NotCurrent if this node is not yet or no longer the leader; this call changed nothing
     */
    String perform(Wire.Errand errand, boolean fresh) {
        CompletableFuture<String> mine = new CompletableFuture<>();
        CompletableFuture<String> first = underWay.putIfAbsent(errand.id(), mine);
        if (first != null) {
            return joined(first);
        }
        try {
            if (!open.getAsBoolean()) {
                throw refusal();
            }
            String told = !fresh && isRecorded(errand)
                    ? errand.act().done(desks, errand.id())
                    : ActId.under(errand.id(), () -> errand.act().on(desks));
            if (!isPresent(errand)) {
                throw new EngineException.NotCurrent(null);
            }
            mine.complete(told);
            return told;
        } catch (RuntimeException e) {
            RuntimeException told = told(errand, e);
            mine.completeExceptionally(told);
            throw told;
        } catch (Error e) {
            mine.completeExceptionally(e);
            throw e;
        } finally {
            underWay.remove(errand.id(), mine);
        }
    }

    private EngineException refusal() {
        return isFull() ? new EngineException.DiskFull(null) : new EngineException.NotCurrent(null);
    }

    /** Returns whether this node's disk is too full to accept writes. */
    boolean isFull() {
        return ledger.disk().isLow();
    }

    /**
     * Chooses the error to report. A stopping node can fail at any point, and a node that lost its database may already
     * have executed the command.
     */
    private RuntimeException told(Wire.Errand errand, RuntimeException failure) {
        EngineException unknown = new EngineException.UnknownOutcome(errand.id(), failure);
        try {
            return switch (failure) {
                case EngineException.NotCurrent late -> late.ofDatabase() || isRecorded(errand) ? unknown : late;
                case EngineException.NoQuorum alone -> isRecorded(errand) ? unknown : alone;
                case EngineException.UnknownOutcome doubt -> doubt;
                case EngineException.DiskFull full -> full;
                case EngineException.Failed failed -> leads() && !isRecorded(errand) ? failed : unknown;
                case EngineException refusal -> isPresent(errand) ? refusal : new EngineException.NotCurrent(null);
                default -> leads() && !isRecorded(errand) ? failure : unknown;
            };
        } catch (RuntimeException stopped) {
            return unknown;
        }
    }

    private boolean isRecorded(Wire.Errand errand) {
        return ledger.find(errand.id()).isPresent();
    }

    /** Returns a command's record, if this node can find it. */
    Optional<Committed> record(UUID id) {
        try {
            return ledger.find(id);
        } catch (LedgerException stopped) {
            return Optional.empty();
        }
    }

    /**
     * Checks for stale reads. A command without a record involved no quorum, so it may have run on a partitioned
     * leader.
     */
    private boolean isPresent(Wire.Errand errand) {
        return isRecorded(errand) || ledger.members().map(Members::confirmsLead).orElse(true);
    }

    /** Also checks the term, because the gate stays open briefly after the voter stops. */
    private boolean leads() {
        return open.getAsBoolean() && ledger.writableTerm().isPresent();
    }

    /** Returns the ledger size after a command. On failure the outcome is unknown until the next leader reports it. */
    private long sizeAfter(Wire.Errand done) {
        try {
            return ledger.head().size();
        } catch (RuntimeException stopped) {
            throw new EngineException.UnknownOutcome(done.id(), stopped);
        }
    }

    /** Makes a retry wait for the running attempt; two transactions with one id would be treated as one. */
    private static String joined(CompletableFuture<String> first) {
        try {
            return first.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException refusal ? refusal : e;
        }
    }

    /** Returns the term of this node's latest record. A leader starts each term with a record. */
    long newestTerm() {
        long size = ledger.head().size();
        return size == 0 ? 0 : ledger.leaf(size - 1).term();
    }

    /**
     * Executes a forwarded command and encodes the outcome. A command from an earlier term is rejected: it may have
     * been delayed for minutes, and its sender may since have learnt that it was not executed.
     */
    byte[] answer(byte[] question) {
        try {
            if (Wire.term(question) < ledger.writableTerm().orElse(Long.MAX_VALUE)) {
                throw refusal();
            }
            Wire.Errand errand = Wire.errand(question);
            String told = Trace.of(errand.trace(), () -> perform(errand, false));
            return Wire.write(new Wire.Answer(told, sizeAfter(errand)));
        } catch (EngineException refusal) {
            if (refusal instanceof EngineException.Failed) {
                LOG.warn("A forwarded command failed", refusal);
            }
            return Wire.write(refusal);
        } catch (RuntimeException e) {
            LOG.error("A forwarded command could not be executed", e);
            return Wire.write(new EngineException.Failed(String.valueOf(e.getMessage()), e));
        }
    }
}
