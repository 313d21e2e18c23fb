package org.chancery.engine.throwaway;

import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerContractTest;

/** The ledger of scenario runs has no tree and no key by design, so only the basic contract applies. */
class MemoryLedgerContractTest extends LedgerContractTest {

    private final MemoryLedger ledger = new MemoryLedger();

    @Override
    protected Ledger ledger() {
        return ledger;
    }
}
