package org.chancery.ledger.raft.group;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.raft.consortium.ConsortiumFilter;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.ledger.raft.storage.RaftGroupStorage;
import org.chancery.ledger.raft.storage.VoterDirectory;
import org.chancery.ledger.raft.voter.GroupTopology;

/** Makes a stopped node of a shared ledger give up its side of a fork, so that it copies the leader's log at its next start. */
public final class ForkRecovery {

    private ForkRecovery() {}

    /**
     * Moves the log, the subject keys and all that was derived from them into a new directory. That includes what the node's witness has
     * cosigned, so the caller must know that this history has no receipts. The node's own keys stay in place. Repeat it after a failure.
     *
     * @return that directory
     * @throws LedgerException.Unavailable if the node has not stopped for a fork. One peer's claim is not enough.
     */
    public static Path setHistoryAside(LedgerNodeConfig config, Clock clock) {
        GroupTopology topology = GroupTopology.of(config);
        VoterDirectory voter = topology.localVoters().getFirst().directory();
        if (!ConsortiumFilter.hasConfirmedFork(voter)) {
            throw new LedgerException.Unavailable(
                    "This node has not stopped for a fork, so it must keep its history. Nothing was changed");
        }
        Path data = config.data();
        Path evidence = data.resolve("fork-" + clock.instant().getEpochSecond());
        DataFiles.createOwnerOnly(evidence);
        // The evidence goes last, so that an interrupted run can be repeated.
        for (Path part : List.of(
                new RaftGroupStorage(voter, topology.membership().get().ledgerGroup())
                        .logDirectory()
                        .getParent(),
                new RaftGroupStorage(voter, topology.membership().get().subjectKeyGroup())
                        .logDirectory()
                        .getParent(),
                voter.subjectsDirectory(),
                voter.store(),
                voter.checkpoint(),
                voter.validatorState(),
                data.resolve("witness-" + topology.nodeNumber()).resolve("logs"),
                data.resolve("engine"),
                voter.rejectedEntries())) {
            try {
                if (Files.exists(part)) {
                    Files.move(part, evidence.resolve(part.getFileName()));
                }
            } catch (IOException e) {
                throw new LedgerException.Unavailable(
                        part + " cannot be moved. Nothing is lost; fix that, and run the command again", e);
            }
        }
        return evidence;
    }
}
