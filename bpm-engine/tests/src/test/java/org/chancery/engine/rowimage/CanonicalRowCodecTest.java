package org.chancery.engine.rowimage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class CanonicalRowCodecTest {

    private static final TableDefinition TABLE = new TableDefinition(
            new TableId(SchemaModules.CORE, 0),
            "CH_ANY",
            List.of(
                    column("A", ColumnKind.TEXT),
                    column("B", ColumnKind.BYTES),
                    column("C", ColumnKind.INTEGER),
                    column("D", ColumnKind.DOUBLE),
                    column("E", ColumnKind.BOOLEAN),
                    column("F", ColumnKind.TIMESTAMP)),
            List.of(0, 2));

    private static TableDefinition.Column column(String name, ColumnKind kind) {
        return new TableDefinition.Column(name, kind, false, SchemaVersions.FIRST);
    }

    @Test
    void aRowRoundTrips() {
        Object[] values = {"企业\uD83D\uDE00", new byte[] {0, -1, 7}, -5L, -0.0, true, 1_700_000_000_000_001L};
        assertThat(Arrays.deepEquals(CanonicalRowCodec.decode(TABLE, CanonicalRowCodec.encode(TABLE, values)), values))
                .isTrue();
        Object[] empty = {"", new byte[0], null, null, false, null};
        assertThat(Arrays.deepEquals(CanonicalRowCodec.decode(TABLE, CanonicalRowCodec.encode(TABLE, empty)), empty))
                .isTrue();
        assertThat(CanonicalRowCodec.keyOf(TABLE, values)).containsExactly(values[0], values[2]);
    }

    @Test
    void rowsThatDifferHaveOtherBytes() {
        byte[] empty = CanonicalRowCodec.encode(TABLE, new Object[] {"", null, null, null, null, null});
        assertThat(CanonicalRowCodec.encode(TABLE, new Object[] {null, new byte[0], null, null, null, null}))
                .isNotEqualTo(empty);
        assertThat(CanonicalRowCodec.encode(TABLE, new Object[] {null, null, null, null, null, null}))
                .isNotEqualTo(empty);
    }

    @Test
    void truncatedRowIsRejected() {
        byte[] row = CanonicalRowCodec.encode(TABLE, new Object[] {"text", new byte[9], 1L, 1.0, true, 1L});
        for (int length = 0; length < row.length; length++) {
            byte[] cut = Arrays.copyOf(row, length);
            assertThatThrownBy(() -> CanonicalRowCodec.decode(TABLE, cut)).isInstanceOf(IllegalArgumentException.class);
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
        return CanonicalRowCodec.encodeKey(TABLE, new Object[] {text, 1L});
    }
}
