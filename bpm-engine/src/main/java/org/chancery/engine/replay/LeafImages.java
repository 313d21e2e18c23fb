package org.chancery.engine.replay;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.image.RowImage;
import org.chancery.engine.image.RowImage.Change;
import org.chancery.engine.image.Schema;
import org.chancery.engine.image.Table;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;

/** Decodes all row changes of a leaf: its row images, plus the markers that show it was applied. */
final class LeafImages {

    private final Ledger ledger;
    private final Schema schema;
    private final Table leaves;
    private final Table cases;

    /** @param marks the marker tables, from {@link Schema#marks} */
    LeafImages(Ledger ledger, Schema schema, List<Table> marks) {
        this.ledger = ledger;
        this.schema = schema;
        this.leaves = named("CH_LEAF", marks);
        this.cases = named("CH_LEAF_CASE", marks);
    }

    private static Table named(String name, List<Table> marks) {
        return marks.stream()
                .filter(table -> table.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** @throws Divergence if this node cannot read the leaf */
    List<RowImage> of(long index) {
        Leaf leaf = ledger.leaf(index);
        List<RowImage> images = new ArrayList<>();
        if (leaf.privatePart().length > 0) {
            PrivatePart part = open(leaf);
            images.addAll(part.images());
            part.cases().forEach(number -> images.add(row(cases, Map.of("CASE_", number, "LEAF_", index))));
        }
        images.add(row(
                leaves,
                Map.of(
                        "LEAF_", index,
                        "RECORD_", leaf.id().toString(),
                        "TERM_", leaf.term(),
                        "KIND_", PublicPart.of(leaf).kind())));
        return images;
    }

    private PrivatePart open(Leaf leaf) {
        try {
            return PrivatePart.decode(ledger.cipher().open(leaf.id(), leaf.privatePart()), schema);
        } catch (IllegalArgumentException | LedgerException.Unreadable e) {
            throw Divergence.unreadable(leaf.index(), e);
        }
    }

    private static RowImage row(Table table, Map<String, Object> columns) {
        Object[] values = table.columns().stream()
                .map(column -> columns.get(column.name()))
                .toArray();
        Object[] key = table.key().stream().map(column -> values[column]).toArray();
        return new RowImage(table, Change.INSERT, key, table.everyColumn(), values);
    }
}
