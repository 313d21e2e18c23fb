package org.chancery.features.voting.belenios;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import org.chancery.features.voting.belenios.ArchiveFormat.Event;
import org.chancery.ledger.Sha256;

/**
 * Writes an election's public data as a Belenios archive. Call its methods in the order in which they are declared. It
 * checks nothing, and throws {@link UncheckedIOException}. Not thread-safe.
 */
public final class ArchiveWriter {

    private final OutputStream out;
    private final long epochSecond;
    private Optional<String> head = Optional.empty();
    private int height;

    /** @param epochSecond when the election began */
    public ArchiveWriter(OutputStream out, long epochSecond) {
        this.out = out;
        this.epochSecond = epochSecond;
        write(ArchiveFormat.HEADER, MessageCodec.write(new ArchiveFormat.Header(1, Long.toString(epochSecond))));
    }

    /** Each argument is JSON. */
    public void addSetup(String election, String trustees, String credentials) {
        addEvent("Setup", new ArchiveFormat.SetupData(addData(election), addData(trustees), addData(credentials)));
    }

    public void addBallot(String ballot) {
        chain("Ballot", Optional.of(addData(ballot)));
    }

    public void addTally(EncryptedTally tally, int ballots) {
        chain("EndBallots", Optional.empty());
        addEvent("EncryptedTally", new ArchiveFormat.SizedTally(ballots, ballots, addData(MessageCodec.write(tally))));
    }

    public void addDecryption(int trustee, PartialDecryption partial) {
        addEvent("PartialDecryption", new ArchiveFormat.Owned(trustee, addData(MessageCodec.write(partial))));
    }

    public void addResult(List<List<Integer>> counts) {
        addEvent("Result", new ArchiveFormat.Result(counts));
    }

    private void addEvent(String type, Object payload) {
        chain(type, Optional.of(addData(MessageCodec.write(payload))));
    }

    private void chain(String type, Optional<String> payload) {
        String event = MessageCodec.write(new Event(head, height++, type, payload));
        head = Optional.of(Sha256.hex(event));
        write(head.get() + ArchiveFormat.EVENT, event);
    }

    private String addData(String json) {
        String hash = Sha256.hex(json);
        write(hash + ArchiveFormat.DATA, json);
        return hash;
    }

    private void write(String name, String content) {
        try {
            ArchiveFormat.write(out, new ArchiveFormat.File(name, content), epochSecond);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
