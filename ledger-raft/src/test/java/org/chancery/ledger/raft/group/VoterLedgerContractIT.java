package org.chancery.ledger.raft.group;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.protocol.RaftClientRequest;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.VerifiableLedgerContractTest;
import org.chancery.ledger.raft.consensus.EntryProposal;
import org.chancery.ledger.raft.consensus.RaftVoter;
import org.chancery.ledger.raft.voter.VoterSlot;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.testkit.KeepInFastTier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The ledger contract on one Raft group with a single voter, shared by all tests. */
@KeepInFastTier("the real ledger keeps the contract that the in-memory ledgers are tested against")
class VoterLedgerContractIT extends VerifiableLedgerContractTest {

    private static LocalVoterGroup group;

    @BeforeAll
    static void start(@TempDir Path data) {
        group = LocalVoterGroup.start(
                new LedgerNodeConfig("chancery.test/main", data, List.of(0), Duration.ofMinutes(1), 0));
    }

    @AfterAll
    static void stop() {
        group.close();
    }

    @BeforeEach
    void awaitLeader() {
        VoterGroupFixture.awaitTerm(ledger());
    }

    @Override
    protected Ledger ledger() {
        return group.ledger();
    }

    @Override
    protected VerifierKey logKey() throws MalformedTextException {
        return VerifierKey.parse(group.verifierKey());
    }

    @Override
    protected void commitElsewhere(LedgerEntry entry) throws IOException {
        VoterSlot slot = group.slot("voter-1");
        // A leader proposes only entries that a caller requested, so simulate a caller that timed out.
        slot.dispatcher()
                .register(entry.id(), new AtomicBoolean())
                .fail(new LedgerException.UnknownOutcome(entry.id(), null));
        RaftVoter voter = slot.requireRunning().voter();
        voter.submit(
                        voter.membership().ledgerGroup(),
                        new EntryProposal(term(), entry).encode(),
                        RaftClientRequest.writeRequestType())
                .join();
    }
}
