package org.chancery.engine.validation;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.chancery.engine.rowimage.CanonicalRowCodec;
import org.chancery.engine.rowimage.TableDefinition;
import org.chancery.engine.spi.conformance.RowChange;

/**
 * A row as the validator knows it from the log.
 *
 * @param version the index of the last leaf that has written or locked it
 * @param children the number of rows whose foreign keys refer to it
 * @param archived whether an archive record holds it instead of the databases
 */
record StoredRow(TableDefinition table, Object[] values, RowOwner owner, long version, long children, boolean archived)
        implements RowChange.Row {
    @Override
    public Object get(String column) {
        return values[table.indexOf(column)];
    }

    byte[] encode() {
        byte[] row = CanonicalRowCodec.encode(table, values);
        byte[] name = owner.name().getBytes(StandardCharsets.UTF_8);
        byte[] number = owner.caseNumber().getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(2 * Long.BYTES + 2 + 2 * Integer.BYTES + name.length + number.length + row.length)
                .putLong(version)
                .putLong(children)
                .put((byte) (archived ? 1 : 0))
                .put((byte) owner.type().ordinal())
                .putInt(name.length)
                .put(name)
                .putInt(number.length)
                .put(number)
                .put(row)
                .array();
    }

    static StoredRow decode(TableDefinition table, byte[] encoded) {
        ByteBuffer in = ByteBuffer.wrap(encoded);
        long version = in.getLong();
        long children = in.getLong();
        boolean archived = in.get() == 1;
        RowOwner owner = new RowOwner(RowOwner.Type.values()[in.get()], readText(in), readText(in));
        Object[] values = CanonicalRowCodec.decode(table, Arrays.copyOfRange(encoded, in.position(), encoded.length));
        return new StoredRow(table, values, owner, version, children, archived);
    }

    private static String readText(ByteBuffer in) {
        byte[] text = new byte[in.getInt()];
        in.get(text);
        return new String(text, StandardCharsets.UTF_8);
    }
}
