package org.chancery.features.accounts;

import java.util.Optional;
import org.chancery.features.accounts.bank.Bank;

/** Provides the bank of a node whose settings name none. Only a demo has this Spring bean. */
public interface FallbackBankProvider {

    /** Called at most once, when the node starts. Returns empty if it has no bank for this node. */
    Optional<Bank> connect();
}
