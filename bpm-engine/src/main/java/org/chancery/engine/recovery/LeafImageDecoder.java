package org.chancery.engine.recovery;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.rowimage.GatedSchema;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.rowimage.RowImage.Change;
import org.chancery.engine.rowimage.TableDefinition;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;

/** Decodes all row changes of a leaf: its row images, plus the markers that show it was applied. */
final class LeafImageDecoder {

    private final Ledger ledger;
    private final GatedSchema schema;
    private final TableDefinition leaves;
    private final TableDefinition cases;

    /** @param markerTables the marker tables, from {@link GatedSchema#loadMarkerTables} */
    LeafImageDecoder(Ledger ledger, GatedSchema schema, List<TableDefinition> markerTables) {
        this.ledger = ledger;
        this.schema = schema;
        this.leaves = findTable("CH_LEAF", markerTables);
        this.cases = findTable("CH_LEAF_CASE", markerTables);
    }

    private static TableDefinition findTable(String name, List<TableDefinition> markerTables) {
        return markerTables.stream()
                .filter(table -> table.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** @throws LedgerDivergenceException if this node cannot read the leaf */
    List<RowImage> decode(long index) {
        Leaf leaf = ledger.leaf(index);
        List<RowImage> images = new ArrayList<>();
        if (leaf.privatePart().length > 0) {
            PrivatePart part = decrypt(leaf);
            images.addAll(part.images());
            part.cases().forEach(number -> images.add(insertImage(cases, Map.of("CASE_", number, "LEAF_", index))));
        }
        images.add(insertImage(
                leaves,
                Map.of(
                        "LEAF_", index,
                        "RECORD_", leaf.id().toString(),
                        "TERM_", leaf.term(),
                        "KIND_", ReplayHeader.parse(leaf).kind())));
        return images;
    }

    private PrivatePart decrypt(Leaf leaf) {
        try {
            return PrivatePart.decode(ledger.cipher().decrypt(leaf.id(), leaf.privatePart()), schema);
        } catch (IllegalArgumentException | LedgerException.Unreadable e) {
            throw LedgerDivergenceException.unreadable(leaf.index(), e);
        }
    }

    private static RowImage insertImage(TableDefinition table, Map<String, Object> columns) {
        Object[] values = table.columns().stream()
                .map(column -> columns.get(column.name()))
                .toArray();
        Object[] key = table.key().stream().map(column -> values[column]).toArray();
        return new RowImage(table, Change.INSERT, key, table.columnIndexes(), values);
    }
}
