package org.chancery.engine.sandbox;

import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerContractTest;

/** The ledger of scenario runs has no tree and no key by design, so only the basic contract applies. */
class SandboxLedgerContractTest extends LedgerContractTest {

    private final SandboxLedger ledger = new SandboxLedger();

    @Override
    protected Ledger ledger() {
        return ledger;
    }
}
