package org.chancery.ledger.witness;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.chancery.ledger.Head;
import org.chancery.ledger.Judge;
import org.chancery.ledger.JudgeMemory;
import org.chancery.ledger.Judgement;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.verify.MerkleFrontier;
import org.chancery.ledger.verify.ProofVerifier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One checker's pass over a log: its position, its findings and, if supported, its state store. Not thread-safe. */
final class Reading implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(Reading.class);

    private final Judge judge;
    private final MerkleFrontier seen;
    private final List<Judgement> findings;
    private final JudgeFolder folder;
    private final Optional<WitnessMemory> memory;

    private Reading(
            Judge judge,
            MerkleFrontier seen,
            List<Judgement> findings,
            JudgeFolder folder,
            Optional<WitnessMemory> memory) {
        this.judge = judge;
        this.seen = seen;
        this.findings = new ArrayList<>(findings);
        this.folder = folder;
        this.memory = memory;
        memory.ifPresent(judge::begin);
    }

    /** Starts at the first entry. */
    static Reading anew(Judge judge, JudgeFolder folder) {
        return new Reading(judge, new MerkleFrontier(), List.of(), folder, fresh(judge, folder));
    }

    /** Creates a state store if possible; checking also works without one. */
    private static Optional<WitnessMemory> fresh(Judge judge, JudgeFolder folder) {
        if (judge.rules().isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new WitnessMemory(folder, folder.fresh()));
        } catch (IOException e) {
            LOG.warn("The checker state is held in memory only; all entries will be replayed after a restart", e);
            return Optional.empty();
        }
    }

    /**
     * Resumes from a snapshot with the same rules version, if its tree is a prefix of the cosigned one. An invalid
     * snapshot is logged and ignored.
     *
     * @throws LedgerException.Unavailable if the log is temporarily unavailable
     */
    static Optional<Reading> goingOn(Supplier<Judge> judges, JudgeFolder folder, Head cosigned, LogView log) {
        Judge judge = judges.get();
        Optional<JudgeFolder.Kept> kept = judge.rules().flatMap(folder::kept);
        if (kept.isEmpty()) {
            return Optional.empty();
        }
        Head before = kept.get().seen().head();
        if (!isBegin(before, cosigned, log)) {
            folder.refuse("the log's first " + before.size() + " entries are not those that were checked");
            return Optional.empty();
        }
        Optional<RecordFile> records = Optional.empty();
        try {
            records = Optional.of(folder.open(kept.get().records()));
            WitnessMemory memory = new WitnessMemory(folder, records.get());
            memory.reading(log);
            Reading reading = new Reading(judge, kept.get().seen(), kept.get().findings(), folder, Optional.of(memory));
            judge.goOn(kept.get().rest());
            LOG.info("{} of {} entries are already checked", before.size(), cosigned.size());
            return Optional.of(reading);
        } catch (IOException | RuntimeException e) {
            folder.refuse(e.getMessage());
            records.ifPresent(Reading::letGo);
            return Optional.empty();
        }
    }

    private static boolean isBegin(Head before, Head cosigned, LogView log) {
        return before.size() == 0
                || before.equals(cosigned)
                || before.size() < cosigned.size()
                        && ProofVerifier.consistent(
                                before, cosigned, log.consistencyProof(before.size(), cosigned.size()));
    }

    /**
     * Feeds the new entries to the checker.
     *
     * @param goOn called after each batch; false stops the run
     * @throws JudgeMemory.Contradicted if the log serves entries other than those checked
     * @throws LedgerException if entries are temporarily unavailable
     */
    void upTo(long size, LogView log, BooleanSupplier goOn) {
        memory.ifPresent(known -> known.reading(log));
        long next = seen.head().size();
        boolean goesOn = true;
        while (next < size && goesOn) {
            for (byte[] entry : log.entries(next, size)) {
                findings.addAll(found(next, entry));
                seen.add(entry);
                next++;
            }
            goesOn = goOn.getAsBoolean();
        }
    }

    private List<Judgement> found(long leaf, byte[] entry) {
        List<Judgement> judgements;
        try {
            judgements = judge.judge(leaf, entry);
        } catch (LedgerException | JudgeMemory.Contradicted e) {
            throw e; // the entry is retried, or the log is replayed
        } catch (RuntimeException e) {
            // An unreadable entry never counts as conformant, and must not stop the witness.
            return List.of(new Judgement.NotJudged(
                    leaf, "the judge failed: " + e.getClass().getSimpleName()));
        }
        return judgements.stream()
                .filter(judgement -> !(judgement instanceof Judgement.Lawful))
                .toList();
    }

    Judge judge() {
        return judge;
    }

    /** Returns the tree head of the checked entries. */
    Head head() {
        return seen.head();
    }

    List<Judgement> findings() {
        return findings;
    }

    /** Saves a snapshot, if there is a state store. */
    void keep() throws IOException {
        if (memory.isPresent()) {
            byte[] rest = judge.putBy();
            folder.keep(
                    new JudgeFolder.Kept(seen, findings, rest, memory.get().sync()),
                    judge.rules().orElseThrow());
        }
    }

    @Override
    public void close() {
        memory.ifPresent(Reading::letGo);
    }

    private static void letGo(Closeable file) {
        try {
            file.close();
        } catch (IOException e) {
            LOG.warn("Cannot close a checker state file: {}", e.toString());
        }
    }
}
