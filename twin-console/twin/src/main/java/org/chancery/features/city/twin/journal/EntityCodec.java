package org.chancery.features.city.twin.journal;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Collection;
import java.util.Map;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.EntityAttribute;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.GeometryFactory;
import org.locationtech.jts.io.ParseException;
import org.locationtech.jts.io.WKBReader;
import org.locationtech.jts.io.WKBWriter;

/**
 * The binary encoding of an entity. It round-trips exactly: an {@link Integer} keeps its type, and members keep their
 * order.
 */
final class EntityCodec {

    private static final int MAX_DEPTH = 64;
    private static final GeometryFactory GEOMETRIES = new GeometryFactory();

    private EntityCodec() {}

    static void write(BinaryEncoder out, CityEntity entity) {
        out.writeString(entity.id())
                .writeString(entity.type())
                .<EntityAttribute>writeMap(entity.attributes(), attribute -> {
                    switch (attribute) {
                        case EntityAttribute.Property it -> writeJson(out.writeLong('P'), it.value(), 0);
                        case EntityAttribute.LanguageProperty it ->
                            out.writeLong('L').writeMap(it.texts(), out::writeString);
                        case EntityAttribute.GeoProperty it ->
                            out.writeLong('G').writeBytes(toWkb(it.geometry()));
                        case EntityAttribute.Relationship it ->
                            out.writeLong('R').writeList(it.objects(), out::writeString);
                    }
                    out.writeMap(attribute.more(), value -> writeJson(out, value, 0));
                });
    }

    static CityEntity read(BinaryDecoder in) {
        return new CityEntity(in.readString(), in.readString(), in.readMap(() -> switch (in.readInt()) {
            case 'P' -> new EntityAttribute.Property(readJson(in, 0), readMetadata(in));
            case 'L' -> new EntityAttribute.LanguageProperty(in.readMap(in::readString), readMetadata(in));
            case 'G' -> new EntityAttribute.GeoProperty(fromWkb(in.readBytes()), readMetadata(in));
            case 'R' -> new EntityAttribute.Relationship(in.readList(in::readString), readMetadata(in));
            default -> throw new IllegalArgumentException("unknown attribute type");
        }));
    }

    private static Map<String, Object> readMetadata(BinaryDecoder in) {
        return in.readMap(() -> readJson(in, 0));
    }

    private static void writeJson(BinaryEncoder out, Object value, int depth) {
        checkDepth(depth);
        switch (value) {
            case null -> out.writeLong('0');
            case Boolean it -> out.writeLong(it ? 't' : 'f');
            case Integer it -> out.writeLong('i').writeLong(it);
            case Long it -> out.writeLong('l').writeLong(it);
            case BigInteger it -> out.writeLong('I').writeString(it.toString());
            case BigDecimal it -> out.writeLong('D').writeString(it.toString());
            case Number it -> out.writeLong('v').writeValue(it.doubleValue());
            case String it -> out.writeLong('v').writeValue(it);
            case Collection<?> it -> out.writeLong('[').writeList(it, element -> writeJson(out, element, depth + 1));
            case Map<?, ?> it ->
                out.writeLong('{')
                        .<Map.Entry<?, ?>>writeList(
                                it.entrySet(),
                                member -> writeJson(
                                        out.writeString((String) member.getKey()), member.getValue(), depth + 1));
            default -> throw new IllegalArgumentException("not a JSON type: " + value.getClass());
        }
    }

    private static Object readJson(BinaryDecoder in, int depth) {
        checkDepth(depth);
        return switch (in.readInt()) {
            case '0' -> null;
            case 't' -> true;
            case 'f' -> false;
            case 'i' -> in.readInt();
            case 'l' -> in.readLong();
            case 'I' -> new BigInteger(in.readString());
            case 'D' -> new BigDecimal(in.readString());
            case 'v' -> in.readValue();
            case '[' -> in.readList(() -> readJson(in, depth + 1));
            case '{' -> in.readMap(() -> readJson(in, depth + 1));
            default -> throw new IllegalArgumentException("unknown value type");
        };
    }

    private static void checkDepth(int depth) {
        if (depth > MAX_DEPTH) {
            throw new IllegalArgumentException("a value is nested deeper than " + MAX_DEPTH);
        }
    }

    /** Encodes as well-known binary (OGC 06-103r4 §8), with Z coordinates if present. */
    private static byte[] toWkb(Geometry geometry) {
        Coordinate first = geometry.getCoordinate();
        return new WKBWriter(first == null || Double.isNaN(first.getZ()) ? 2 : 3).write(geometry);
    }

    private static Geometry fromWkb(byte[] wkb) {
        try {
            return new WKBReader(GEOMETRIES).read(wkb);
        } catch (ParseException e) {
            throw new IllegalArgumentException("not a geometry", e);
        }
    }
}
