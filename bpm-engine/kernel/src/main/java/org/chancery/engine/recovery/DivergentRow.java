package org.chancery.engine.recovery;

import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.chancery.engine.api.integrity.AuditReport.Difference;
import org.chancery.engine.api.integrity.RowRestoration;
import org.chancery.engine.rowimage.TableDefinition;
import org.chancery.ledger.Sha256;

/**
 * A live row that differs from the ledger.
 *
 * @param cells the differences
 */
record DivergentRow(TableDefinition table, Object[] key, List<Difference> cells) {

    /** Returns the restoration to record before these rows are restored. */
    static RowRestoration restoration(String node, String reason, List<DivergentRow> rows) {
        return new RowRestoration(
                UUID.randomUUID().toString(),
                node,
                reason,
                rows.stream().map(DivergentRow::toPublicRow).toList());
    }

    /** Returns a publishable description. The key of an injected row may contain personal data, so it is hashed. */
    RowRestoration.Row toPublicRow() {
        String formatted = table.formatKey(key);
        boolean injected = cells.getFirst().ledgerValue().equals(RowDiffer.NO_ROW);
        return new RowRestoration.Row(
                table.name(),
                injected ? HexFormat.of().formatHex(Sha256.of(formatted)) : formatted,
                cells.stream().map(Difference::column).toList());
    }
}
