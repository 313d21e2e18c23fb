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
 * The leading node's side: does an act once, whoever asks how often. While the gate is open every earlier outcome is
 * settled, so a record of the act's id is there or will never be.
 */
final class ActDesk {

    private static final Logger LOG = LoggerFactory.getLogger(ActDesk.class);

    private final Desks desks;
    private final Ledger ledger;
    private final BooleanSupplier open;
    private final Map<UUID, CompletableFuture<String>> underWay = new ConcurrentHashMap<>();

    /** @param open whether this node may write at present */
    ActDesk(Desks desks, Ledger ledger, BooleanSupplier open) {
        this.desks = desks;
        this.ledger = ledger;
        this.open = open;
    }

    /**
     * @param fresh whether nobody can have asked for it before; an act that another node sends may come late, and twice
     * @throws EngineException.NotCurrent if this node does not lead, or not yet; nothing was done by this call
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

    /** Whether this node's disk has no room for what is new. */
    boolean isFull() {
        return ledger.disk().isLow();
    }

    /** A node that is stopping fails anywhere, and one whose database went away may have done the act before. */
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

    /** Of an act, as far as this node can tell. */
    Optional<Committed> record(UUID id) {
        try {
            return ledger.find(id);
        } catch (LedgerException stopped) {
            return Optional.empty();
        }
    }

    /** An act without a record has asked no quorum: the rows that it saw may be those of a leader that was cut off. */
    private boolean isPresent(Wire.Errand errand) {
        return isRecorded(errand) || ledger.members().map(Members::confirmsLead).orElse(true);
    }

    /** The gate stays open for a moment after the voter has stopped. */
    private boolean leads() {
        return open.getAsBoolean() && ledger.writableTerm().isPresent();
    }

    /** The act has taken place: if this node cannot say so any more, the next leader will. */
    private long sizeAfter(Wire.Errand done) {
        try {
            return ledger.head().size();
        } catch (RuntimeException stopped) {
            throw new EngineException.UnknownOutcome(done.id(), stopped);
        }
    }

    /** Whoever lost the first answer waits for it: two transactions under one id would be taken for one. */
    private static String joined(CompletableFuture<String> first) {
        try {
            return first.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException refusal ? refusal : e;
        }
    }

    /** The newest term of which this node has a record; a leader begins each of its terms with one. */
    long newestTerm() {
        long size = ledger.head().size();
        return size == 0 ? 0 : ledger.leaf(size - 1).term();
    }

    /**
     * For another node: its act, and what became of it. An act that was sent in an earlier term is refused: it may have
     * been on its way for minutes, and whoever sent it may have been told since that it did not take place.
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
