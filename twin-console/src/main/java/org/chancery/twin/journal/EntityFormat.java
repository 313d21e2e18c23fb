package org.chancery.twin.journal;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Collection;
import java.util.Map;
import org.chancery.twin.Attribute;
import org.chancery.twin.Entity;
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
final class EntityFormat {

    private static final int MAX_DEPTH = 64;
    private static final GeometryFactory GEOMETRIES = new GeometryFactory();

    private EntityFormat() {}

    static void write(Packer out, Entity entity) {
        out.text(entity.id()).text(entity.type()).<Attribute>map(entity.attributes(), attribute -> {
            switch (attribute) {
                case Attribute.Property it -> json(out.number('P'), it.value(), 0);
                case Attribute.LanguageProperty it -> out.number('L').map(it.texts(), out::text);
                case Attribute.GeoProperty it -> out.number('G').bytes(wellKnown(it.geometry()));
                case Attribute.Relationship it -> out.number('R').list(it.objects(), out::text);
            }
            out.map(attribute.more(), value -> json(out, value, 0));
        });
    }

    static Entity read(Unpacker in) {
        return new Entity(in.text(), in.text(), in.map(() -> switch (in.small()) {
            case 'P' -> new Attribute.Property(json(in, 0), more(in));
            case 'L' -> new Attribute.LanguageProperty(in.map(in::text), more(in));
            case 'G' -> new Attribute.GeoProperty(geometry(in.bytes()), more(in));
            case 'R' -> new Attribute.Relationship(in.list(in::text), more(in));
            default -> throw new IllegalArgumentException("unknown attribute type");
        }));
    }

    private static Map<String, Object> more(Unpacker in) {
        return in.map(() -> json(in, 0));
    }

    private static void json(Packer out, Object value, int depth) {
        requireShallow(depth);
        switch (value) {
            case null -> out.number('0');
            case Boolean it -> out.number(it ? 't' : 'f');
            case Integer it -> out.number('i').number(it);
            case Long it -> out.number('l').number(it);
            case BigInteger it -> out.number('I').text(it.toString());
            case BigDecimal it -> out.number('D').text(it.toString());
            case Number it -> out.number('v').value(it.doubleValue());
            case String it -> out.number('v').value(it);
            case Collection<?> it -> out.number('[').list(it, element -> json(out, element, depth + 1));
            case Map<?, ?> it ->
                out.number('{')
                        .<Map.Entry<?, ?>>list(
                                it.entrySet(),
                                member -> json(out.text((String) member.getKey()), member.getValue(), depth + 1));
            default -> throw new IllegalArgumentException("not a JSON type: " + value.getClass());
        }
    }

    private static Object json(Unpacker in, int depth) {
        requireShallow(depth);
        return switch (in.small()) {
            case '0' -> null;
            case 't' -> true;
            case 'f' -> false;
            case 'i' -> in.small();
            case 'l' -> in.number();
            case 'I' -> new BigInteger(in.text());
            case 'D' -> new BigDecimal(in.text());
            case 'v' -> in.value();
            case '[' -> in.list(() -> json(in, depth + 1));
            case '{' -> in.map(() -> json(in, depth + 1));
            default -> throw new IllegalArgumentException("unknown value type");
        };
    }

    private static void requireShallow(int depth) {
        if (depth > MAX_DEPTH) {
            throw new IllegalArgumentException("a value is nested deeper than " + MAX_DEPTH);
        }
    }

    /** Encodes as well-known binary (OGC 06-103r4 §8), with Z coordinates if present. */
    private static byte[] wellKnown(Geometry geometry) {
        Coordinate first = geometry.getCoordinate();
        return new WKBWriter(first == null || Double.isNaN(first.getZ()) ? 2 : 3).write(geometry);
    }

    private static Geometry geometry(byte[] wellKnown) {
        try {
            return new WKBReader(GEOMETRIES).read(wellKnown);
        } catch (ParseException e) {
            throw new IllegalArgumentException("not a geometry", e);
        }
    }
}
