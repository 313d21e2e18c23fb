package org.chancery.ledger.log;

import java.nio.file.Path;
import org.chancery.ledger.LedgerException;

/** Builds damaged-store exceptions with file, offset, problem and remedy. */
final class StoreErrors {

    private StoreErrors() {}

    static LedgerException.DamagedStore damaged(Path directory, Path file, long offset, String problem) {
        return new LedgerException.DamagedStore(
                file.toString(),
                offset,
                problem,
                "This node will not use it. If the other voters are healthy, move the directory "
                        + directory.toAbsolutePath()
                        + " away and restart: the node then copies the whole log from its peers");
    }

    static LedgerException.DamagedStore damagedJournal(Path directory, long offset, String problem) {
        return damaged(directory, directory.resolve("journal"), offset, problem);
    }
}
