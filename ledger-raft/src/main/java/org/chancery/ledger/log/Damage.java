package org.chancery.ledger.log;

import java.nio.file.Path;
import org.chancery.ledger.LedgerException;

/** Builds damaged-store exceptions with file, offset, problem and remedy. */
final class Damage {

    private Damage() {}

    static LedgerException.DamagedStore of(Path folder, Path file, long offset, String what) {
        return new LedgerException.DamagedStore(
                file.toString(),
                offset,
                what,
                "This node will not use it. If the other voters are healthy, move the directory " + folder.toAbsolutePath()
                        + " away and restart: the node then copies the whole log from its peers");
    }
}
