package org.chancery.engine.api.cases;

import java.time.Instant;
import java.util.Optional;
import org.chancery.ledger.CheckerFailure;

/**
 * A witness's progress on one running or ended case. A witness signs the whole log; this is what its signatures imply
 * for the case.
 *
 * @param witness the witness name, as in its cosignatures
 * @param latestLeaf index of the case's latest entry
 * @param cosigned its latest cosignature; empty if none is known on this node
 * @param cosignError the reason it has not cosigned the latest entry, with advice; empty if it has or is about to
 * @param checkSummary its checker's statement on the case; empty if none is known on this node
 * @param checkerFailure the reason its checker has not reached the latest entry; empty if it has, is about to or does
 *     not exist
 */
public record WitnessProgress(
        String witness,
        long latestLeaf,
        Optional<Cosigned> cosigned,
        Optional<String> cosignError,
        Optional<CheckSummary> checkSummary,
        Optional<CheckerFailure> checkerFailure) {

    /** @param upTo index of the last log entry that the cosignature covers */
    public record Cosigned(long upTo, Instant at) {}

    /**
     * @param upTo index of the case's last checked entry
     * @param deviations the number of deviations found
     * @param recorded how many of them two people have since recorded
     * @param unchecked the number of items in the case's entries that could not be checked
     */
    public record CheckSummary(long upTo, long deviations, long recorded, long unchecked, Instant at) {

        private boolean equalsIgnoringTime(CheckSummary other) {
            return equals(new CheckSummary(other.upTo, other.deviations, other.recorded, other.unchecked, at));
        }
    }

    /** Returns whether the cosignature covers the whole case. */
    public boolean isCosigned() {
        return cosigned.filter(value -> value.upTo() >= latestLeaf).isPresent();
    }

    /** Returns whether the witness's checker has read the whole case. */
    public boolean isChecked() {
        return checkSummary.filter(value -> value.upTo() >= latestLeaf).isPresent();
    }

    /**
     * Returns the value to display: the earlier one if the log has grown but the case has not. It is still valid, and
     * its timestamps show better when the case was first covered.
     */
    public WitnessProgress stabilize(WitnessProgress earlier) {
        boolean sameCosignature = cosigned.equals(earlier.cosigned) || isCosigned() && earlier.isCosigned();
        boolean sameSummary = checkSummary.isPresent() == earlier.checkSummary.isPresent()
                && checkSummary.stream()
                        .allMatch(value -> value.equalsIgnoringTime(earlier.checkSummary.orElseThrow()));
        boolean same = witness.equals(earlier.witness)
                && latestLeaf == earlier.latestLeaf
                && cosignError.equals(earlier.cosignError)
                && checkerFailure.equals(earlier.checkerFailure);
        return same && sameCosignature && sameSummary ? earlier : this;
    }
}
