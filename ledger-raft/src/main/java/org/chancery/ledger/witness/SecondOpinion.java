package org.chancery.ledger.witness;

import java.net.URI;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.chancery.ledger.Head;
import org.chancery.ledger.JudgeSilence;
import org.chancery.ledger.Judges;
import org.chancery.ledger.Lawfulness;
import org.chancery.ledger.verify.CheckpointText;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.SignedNote;

/**
 * Checks a remote log's conformance up to the witness's cosigned head, reading entries from tiles and models by hash.
 * Runs on its own thread, so that cosigning never waits.
 */
final class SecondOpinion implements AutoCloseable {

    private final Witness witness;
    private final RemoteLog log;
    private final RemoteModels models;
    private final Jury jury;
    private final Judging judging;

    /** @param address the log's URL prefix, which also serves its models */
    SecondOpinion(Witness witness, String origin, Web web, URI address, Judges judges, Clock clock) {
        this.witness = witness;
        this.log = new RemoteLog(web, address);
        this.models = new RemoteModels(web, address, clock);
        this.jury = witness.jury(origin, () -> judges.reading(models));
        this.judging = new Judging(List.of(jury));
    }

    /** Starts checking up to the last cosigned head, without blocking. */
    void catchUp(String origin) {
        cosigned(origin).ifPresent(head -> judging.cosigned(head, log.at(head.size())));
    }

    /** Like {@link #catchUp}, but waits for the statement or a failure. */
    void catchUpNow(String origin) throws InterruptedException {
        Optional<Head> head = cosigned(origin);
        catchUp(origin);
        while (head.isPresent()
                && judging.failure(jury.witness()).isEmpty()
                && newest().filter(said -> said.head().size() >= head.get().size())
                        .isEmpty()) {
            judging.awaitJudged();
        }
    }

    private Optional<Head> cosigned(String origin) {
        return witness.newest(origin).map(SecondOpinion::head);
    }

    private static Head head(SignedNote cosigned) {
        try {
            return CheckpointText.of(cosigned).head();
        } catch (MalformedTextException e) {
            throw new IllegalStateException("cannot parse a cosigned checkpoint", e);
        }
    }

    Optional<Lawfulness> newest() {
        return jury.newest();
    }

    Optional<JudgeSilence> silence() {
        return judging.silence(jury.witness());
    }

    /** Returns the distinct reasons why models could not be fetched. */
    List<String> missing() {
        return List.copyOf(new TreeSet<>(models.missing().values()));
    }

    @Override
    public void close() {
        judging.close();
    }
}
