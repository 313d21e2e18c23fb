package org.chancery.features.accounts;

import java.sql.Connection;
import java.util.List;
import org.chancery.engine.api.module.EngineModule;
import org.chancery.features.accounts.BookService.Transfer;

/** A module that observes transfers. */
public interface TransferListener extends EngineModule {

    /** Called in the transaction that posts them. It should only note them, because their accounts are locked. */
    void onPosted(Connection connection, Book book, List<Transfer> transfers);
}
