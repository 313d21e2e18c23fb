package org.chancery.ledger.raft.group;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.chancery.ledger.raft.storage.RaftLogFiles;

/** Purges a group's Raft logs so that they start at or after the end of a stopped voter's log. */
final class RaftLogPurgeFixture {

    private RaftLogPurgeFixture() {}

    /** A new term closes the segments, and later snapshots purge them. {@code voter-3} is not involved. */
    static void purgeByRestartingOthers(Path data, LocalVoterGroup group, int before) {
        VoterGroupFixture.appendWithRetry(group.ledger(), before);
        group.stop("voter-2");
        group.start("voter-2");
        group.stop("voter-1");
        group.start("voter-1");
        VoterGroupFixture.appendWithRetry(group.ledger(), 60);
        VoterGroupFixture.await("purged", () -> firstIndex(data, "voter-1") > 50);
    }

    /** Returns the first retained index of the voter's most purged Raft log. */
    static long firstIndex(Path data, String voter) {
        try (Stream<Path> groups = Files.list(data.resolve(voter).resolve("raft"))) {
            return groups.mapToLong(group ->
                            RaftLogFiles.firstIndex(group.resolve("current")).orElse(0L))
                    .max()
                    .orElseThrow();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
