package org.chancery.engine;

import java.time.Instant;
import java.util.Optional;
import org.chancery.ledger.JudgeSilence;

/**
 * A witness's progress on one running or ended case. A witness signs the whole log; this is what its signatures imply
 * for the case.
 *
 * @param witness the witness name, as in its cosignatures
 * @param newest index of the case's latest entry
 * @param cosigned its latest cosignature; empty if none is known on this node
 * @param trouble the reason it has not cosigned the latest entry, with advice; empty if it has or is about to
 * @param stated its checker's statement on the case; empty if none is known on this node
 * @param silence the reason its checker has not reached the latest entry; empty if it has, is about to or does not
 *     exist
 */
public record Witnessed(
        String witness,
        long newest,
        Optional<Cosigned> cosigned,
        Optional<String> trouble,
        Optional<Stated> stated,
        Optional<JudgeSilence> silence) {

    /** @param upTo index of the last log entry that the cosignature covers */
    public record Cosigned(long upTo, Instant at) {}

    /**
     * @param upTo index of the case's last checked entry
     * @param deviations the number of deviations found
     * @param recorded how many of them two people have since recorded
     * @param notJudged the number of items in the case's entries that could not be checked
     */
    public record Stated(long upTo, long deviations, long recorded, long notJudged, Instant at) {

        private boolean saysAsMuchAs(Stated other) {
            return equals(new Stated(other.upTo, other.deviations, other.recorded, other.notJudged, at));
        }
    }

    /** Returns whether the cosignature covers the whole case. */
    public boolean isCosigned() {
        return cosigned.filter(one -> one.upTo() >= newest).isPresent();
    }

    /** Returns whether the witness's checker has read the whole case. */
    public boolean isJudged() {
        return stated.filter(one -> one.upTo() >= newest).isPresent();
    }

    /**
     * Returns the value to display: the earlier one if the log has grown but the case has not. It is still valid, and
     * its timestamps show better when the case was first covered.
     */
    public Witnessed after(Witnessed earlier) {
        boolean asCosigned = cosigned.equals(earlier.cosigned) || isCosigned() && earlier.isCosigned();
        boolean asStated = stated.isPresent() == earlier.stated.isPresent()
                && stated.stream().allMatch(one -> one.saysAsMuchAs(earlier.stated.orElseThrow()));
        boolean same = witness.equals(earlier.witness)
                && newest == earlier.newest
                && trouble.equals(earlier.trouble)
                && silence.equals(earlier.silence);
        return same && asCosigned && asStated ? earlier : this;
    }
}
