package org.chancery.engine;

/**
 * How much one person may add to the papers of a shard, whose every voter keeps it for good.
 *
 * @param bytesPerYear of the documents that an applicant has handed in within 365 days, over all their cases, withdrawn
 *     ones included
 * @param draftsPerHour saves of drafts; one counts once for each 4 KiB begun
 * @param commentsPerHour comments and changes of an internal status
 */
public record Allowance(long bytesPerYear, int draftsPerHour, int commentsPerHour) {

    /** A browser saves 240 times an hour at most, and whenever the focus leaves the form. */
    public static final Allowance USUAL = new Allowance(250L * 1024 * 1024, 600, 120);

    /** @throws IllegalArgumentException if it allows nothing */
    public Allowance {
        if (bytesPerYear < 1 || draftsPerHour < 1 || commentsPerHour < 1) {
            throw new IllegalArgumentException("the quota must allow at least 1 byte, draft and comment");
        }
    }
}
