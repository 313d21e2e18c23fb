package org.chancery.engine.trial;

import org.chancery.ledger.Entry;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.VerifiableLedgerContractTest;
import org.chancery.ledger.verify.VerifierKey;

/** Tests the in-memory ledger against the same contract as the Raft ledger. */
class InMemoryLedgerContractTest extends VerifiableLedgerContractTest {

    private final InMemoryLedger ledger = new InMemoryLedger();

    @Override
    protected Ledger ledger() {
        return ledger;
    }

    @Override
    protected VerifierKey logKey() {
        return ledger.logKey();
    }

    @Override
    protected void commitElsewhere(Entry entry) {
        ledger.copy(new Leaf(ledger.head().size(), term(), entry.id(), entry.publicPart(), entry.privatePart()));
    }
}
