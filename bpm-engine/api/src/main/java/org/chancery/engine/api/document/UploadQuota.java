package org.chancery.engine.api.document;

/**
 * Limits how much one user may add to a shard's documents, since every voter stores them permanently.
 *
 * @param bytesPerYear total size of an applicant's uploads in 365 days across all their cases, including withdrawn
 *     documents
 * @param draftsPerHour draft saves; a save counts once per 4 KiB, rounded up
 * @param commentsPerHour comments and internal status changes
 */
public record UploadQuota(long bytesPerYear, int draftsPerHour, int commentsPerHour) {

    /** The default quota. A browser autosaves up to 240 times an hour, and whenever the form loses focus. */
    public static final UploadQuota DEFAULT = new UploadQuota(250L * 1024 * 1024, 600, 120);

    /** @throws IllegalArgumentException if a limit is below 1 */
    public UploadQuota {
        if (bytesPerYear < 1 || draftsPerHour < 1 || commentsPerHour < 1) {
            throw new IllegalArgumentException("the quota must allow at least 1 byte, draft and comment");
        }
    }
}
