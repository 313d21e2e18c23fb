package org.chancery.engine.replay;

import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.chancery.engine.AuditReport.Difference;
import org.chancery.engine.Restoration;
import org.chancery.engine.hash.Sha256;
import org.chancery.engine.image.Table;

/**
 * A live row that is not what the ledger says.
 *
 * @param cells what differs
 */
record WrongRow(Table table, Object[] key, List<Difference> cells) {

    /** What is to be recorded before these are made right. */
    static Restoration restoration(String node, String ground, List<WrongRow> rows) {
        return new Restoration(
                UUID.randomUUID().toString(),
                node,
                ground,
                rows.stream().map(WrongRow::named).toList());
    }

    /** As others may read of it: a key that somebody made up may name a person, so its hash stands for it. */
    Restoration.Row named() {
        String shown = table.showKey(key);
        boolean madeUp = cells.getFirst().ledgerValue().equals(CellDifferences.NO_ROW);
        return new Restoration.Row(
                table.name(),
                madeUp ? HexFormat.of().formatHex(Sha256.of(shown)) : shown,
                cells.stream().map(Difference::column).toList());
    }
}
