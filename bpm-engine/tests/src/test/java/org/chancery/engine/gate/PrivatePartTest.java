package org.chancery.engine.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.chancery.engine.h2.H2ConnectionPool;
import org.chancery.engine.rowimage.GatedSchema;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.rowimage.RowImageWriter;
import org.chancery.engine.rowimage.TableDefinition;
import org.chancery.ledger.LedgerException;
import org.junit.jupiter.api.Test;

/** Tests that any corrupt private part causes the same exception type, so that replay can report the leaf. */
class PrivatePartTest {

    private static final long NOW = 1_795_395_600_000_000L;
    private static final int HEADER = 1 + GatedSchema.FINGERPRINT_LENGTH + Long.BYTES;
    private static final String ID = "f6f47152-e70a-11f1-ae53-02fc00000001";

    private final GatedSchema schema = schema();

    private static GatedSchema schema() {
        try (HikariDataSource database = H2ConnectionPool.inMemory();
                Connection connection = database.getConnection()) {
            try (PreparedStatement create = connection.prepareStatement("create table ACT_X (ID_ varchar(4000)"
                    + " primary key, A_ bigint, B_ boolean, C_ double precision, D_ timestamp, E_ varbinary(100))")) {
                create.execute();
            }
            return GatedSchema.load(connection);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private PrivatePart part() {
        TableDefinition table = schema.tables().getFirst();
        Object[] values = new Object[table.columns().size()];
        values[table.indexOf("ID_")] = "x:" + ID + ":" + ID;
        values[table.indexOf("A_")] = 5L;
        values[table.indexOf("B_")] = true;
        values[table.indexOf("C_")] = 1.5;
        values[table.indexOf("D_")] = NOW;
        values[table.indexOf("E_")] = new byte[] {1, 2};
        Object[] key = {values[table.indexOf("ID_")]};
        return new PrivatePart(
                List.of("A-1", "A-2"),
                Optional.of("p-li"),
                new byte[16],
                new byte[] {'{', '}'},
                List.of(
                        new RowImage(table, RowImage.Change.INSERT, key, table.columnIndexes(), values),
                        RowImage.delete(table, key)));
    }

    /** Compresses the bytes and adds a header, without validating them. */
    private byte[] pack(byte[] plain) {
        byte[] packed = PrivatePartCompression.compress(plain);
        return ByteBuffer.allocate(HEADER + packed.length)
                .put(PrivatePartCompression.FORMAT)
                .put(schema.fingerprint())
                .putLong(NOW)
                .put(packed)
                .array();
    }

    @Test
    void damagedPartIsReadOrRejectedAndNothingElse() {
        byte[] encoded = part().encode(schema, NOW);
        byte[] whole = PrivatePartCompression.decompress(
                PrivatePartCompression.FORMAT, Arrays.copyOfRange(encoded, HEADER, encoded.length));
        assertThat(PrivatePart.decode(pack(whole), schema).cases()).containsExactly("A-1", "A-2");
        Random random = new Random(7);
        int rejected = 0;
        for (int run = 0; run < 5_000; run++) {
            byte[] damaged = Arrays.copyOf(whole, random.nextInt(3) == 0 ? random.nextInt(whole.length) : whole.length);
            for (int i = random.nextInt(4); i >= 0 && damaged.length > 0; i--) {
                damaged[random.nextInt(damaged.length)] = (byte) random.nextInt(256);
            }
            try {
                PrivatePart.decode(pack(damaged), schema);
            } catch (IllegalArgumentException e) {
                rejected++;
            }
        }
        assertThat(rejected).isPositive();
    }

    @Test
    void impossibleLengthsAreRejected() {
        for (long length : new long[] {-1, Long.MIN_VALUE, 1L << 32, Integer.MAX_VALUE}) {
            byte[] plain = new RowImageWriter(NOW)
                    .writeVarint(0)
                    .writeString(null)
                    .writeVarint(length)
                    .toBytes();
            assertThatThrownBy(() -> PrivatePart.decode(pack(plain), schema))
                    .isInstanceOf(IllegalArgumentException.class);
        }
        byte[] idAfterId = new byte[200_000];
        Arrays.fill(idAfterId, (byte) 2);
        idAfterId[0] = 1;
        assertThatThrownBy(() -> PrivatePart.decode(pack(idAfterId), schema))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void textOfManyIdsRoundTrips() {
        String text = (ID + ":").repeat(2_000) + ID;
        PrivatePart part = new PrivatePart(List.of(text, text), Optional.empty(), new byte[0], new byte[0], List.of());
        assertThat(PrivatePart.decode(part.encode(schema, NOW), schema).cases()).containsExactly(text, text);
    }

    @Test
    void inputTooLargeToDecompressIsNotCompressed() {
        assertThat(PrivatePartCompression.compress(new byte[10], 10)).isNotEmpty();
        assertThatThrownBy(() -> PrivatePartCompression.compress(new byte[11], 10))
                .isInstanceOf(LedgerException.TooLarge.class);
    }
}
