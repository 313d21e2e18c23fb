package org.chancery.engine.replay;

import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.chancery.engine.AuditReport.Difference;
import org.chancery.engine.Restoration;
import org.chancery.engine.hash.Sha256;
import org.chancery.engine.image.Table;

/**
 * A live row that differs from the ledger.
 *
 * @param cells the differences
 */
record WrongRow(Table table, Object[] key, List<Difference> cells) {

    /** Returns the restoration to record before these rows are restored. */
    static Restoration restoration(String node, String ground, List<WrongRow> rows) {
        return new Restoration(
                UUID.randomUUID().toString(),
                node,
                ground,
                rows.stream().map(WrongRow::named).toList());
    }

    /** Returns a publishable description. The key of an injected row may contain personal data, so it is hashed. */
    Restoration.Row named() {
        String shown = table.showKey(key);
        boolean madeUp = cells.getFirst().ledgerValue().equals(CellDifferences.NO_ROW);
        return new Restoration.Row(
                table.name(),
                madeUp ? HexFormat.of().formatHex(Sha256.of(shown)) : shown,
                cells.stream().map(Difference::column).toList());
    }
}
