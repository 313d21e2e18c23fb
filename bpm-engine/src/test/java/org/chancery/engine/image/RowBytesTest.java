package org.chancery.engine.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class RowBytesTest {

    private static final Table TABLE = new Table(new TableId(SchemaModules.CORE, 0),
            "CH_ANY",
            List.of(
                    column("A", ColumnKind.TEXT),
                    column("B", ColumnKind.BYTES),
                    column("C", ColumnKind.INTEGER),
                    column("D", ColumnKind.DOUBLE),
                    column("E", ColumnKind.BOOLEAN),
                    column("F", ColumnKind.TIMESTAMP)),
            List.of(0, 2));

    private static Table.Column column(String name, ColumnKind kind) {
        return new Table.Column(name, kind, false, SchemaVersions.FIRST);
    }

    @Test
    void aRowComesBackAsItWas() {
        Object[] values = {"企业\uD83D\uDE00", new byte[] {0, -1, 7}, -5L, -0.0, true, 1_700_000_000_000_001L};
        assertThat(Arrays.deepEquals(RowBytes.values(TABLE, RowBytes.of(TABLE, values)), values))
                .isTrue();
        Object[] empty = {"", new byte[0], null, null, false, null};
        assertThat(Arrays.deepEquals(RowBytes.values(TABLE, RowBytes.of(TABLE, empty)), empty))
                .isTrue();
        assertThat(RowBytes.keyOf(TABLE, values)).containsExactly(values[0], values[2]);
    }

    @Test
    void rowsThatDifferHaveOtherBytes() {
        byte[] empty = RowBytes.of(TABLE, new Object[] {"", null, null, null, null, null});
        assertThat(RowBytes.of(TABLE, new Object[] {null, new byte[0], null, null, null, null}))
                .isNotEqualTo(empty);
        assertThat(RowBytes.of(TABLE, new Object[] {null, null, null, null, null, null}))
                .isNotEqualTo(empty);
    }

    @Test
    void whatIsCutShortIsRefused() {
        byte[] row = RowBytes.of(TABLE, new Object[] {"text", new byte[9], 1L, 1.0, true, 1L});
        for (int length = 0; length < row.length; length++) {
            byte[] cut = Arrays.copyOf(row, length);
            assertThatThrownBy(() -> RowBytes.values(TABLE, cut)).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void keysAreOrderedByTheTimeOfTheEnginesIds() {
        String older = "ffffffff-0000-11f0-8000-000000000001";
        String newer = "00000000-0001-11f0-8000-000000000001";
        assertThat(Arrays.compareUnsigned(key(older), key(newer))).isNegative();
        assertThat(key("task:" + older)).isNotEqualTo(key("other:" + older)).isNotEqualTo(key(older));
        assertThat(Arrays.compareUnsigned(key("task:" + older), key(newer))).isNegative();
        assertThat(key("plain")).isNotEqualTo(key("plain "));
    }

    private static byte[] key(String text) {
        return RowBytes.key(TABLE, new Object[] {text, 1L});
    }
}
