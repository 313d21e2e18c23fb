package org.chancery.features.city.importer;

import java.io.IOException;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.NgsiService;
import org.locationtech.jts.io.ParseException;
import org.locationtech.jts.io.geojson.GeoJsonReader;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads a GeoJSON feature collection (RFC 7946), one feature at a time. It may have the older {@code crs} member. */
record GeoJsonFileReader(CityFile file, ImportRows rows) {

    private static final JsonMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    /** A parsed tree needs up to forty times the memory of its text. */
    private static final int MAX_OBJECT_BYTES = 2 << 20;

    void read() throws IOException {
        forEachObject((member, parser) -> {
            long start = parser.currentLocation().getByteOffset();
            parser.skipChildren();
            if (start < 0) { // only UTF-8 has byte offsets
                throw new CityImportException("encoding", 1);
            }
            if (parser.currentLocation().getByteOffset() - start > MAX_OBJECT_BYTES) {
                throw new CityImportException("too-detailed", NgsiService.MAX_POSITIONS);
            }
        });
        forEachObject((member, parser) -> { // a pass of its own, because it may follow the features
            if (member.equals("crs") && file.crs().isEmpty()) {
                JsonNode crs = JSON.readTree(parser);
                rows.useSystem(
                        crs.isString()
                                ? crs.asString()
                                : crs.at("/properties/name").asString(crs.toString()));
            }
        });
        forEachObject((member, parser) -> {
            if (member.equals("features")) {
                int number = parser.streamReadContext().getParent().getCurrentIndex() + 1;
                JsonNode feature = JSON.readTree(parser);
                rows.add(columns(feature).toSource(number), () -> toEntity(feature));
            }
        });
    }

    /** Visits the start of each object that is a member of the document, or an item of such a member, and any {@code crs}. */
    private void forEachObject(BiConsumer<String, JsonParser> visitor) throws IOException {
        try (JsonParser parser = JSON.createParser(file.open())) {
            parser.nextToken();
            String member = "";
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token == JsonToken.PROPERTY_NAME) {
                    member = parser.currentName();
                } else if (token == JsonToken.START_OBJECT
                        || member.equals("crs") && token.isScalarValue() && token != JsonToken.VALUE_NULL) {
                    visitor.accept(member, parser);
                    parser.skipChildren();
                }
            }
        } catch (JacksonException e) {
            throw new IOException(e.getOriginalMessage().replaceFirst(" \\(start marker.*", ""), e);
        }
    }

    private static ColumnMapper columns(JsonNode feature) {
        JsonNode properties = feature.path("properties");
        return new ColumnMapper(name -> (name.equals("id") && !properties.hasNonNull(name) ? feature : properties)
                .path(name)
                .asString(""));
    }

    private CityEntity toEntity(JsonNode feature) {
        CityEntity entity = columns(feature).toEntity(file.defaultType());
        if (!feature.hasNonNull("geometry")) {
            throw new CityImportException("missing", "geometry");
        }
        if (file.crs().isEmpty()
                && (feature.hasNonNull("crs") || feature.get("geometry").hasNonNull("crs"))) {
            throw new CityImportException("own-crs", "");
        }
        try {
            return entity.withLocation(new GeoJsonReader(ImportRows.GEOMETRIES)
                    .read(feature.get("geometry").toString()));
        } catch (ParseException invalid) {
            throw new CityImportException(
                    "geometry",
                    Objects.requireNonNullElse(invalid.getCause(), invalid).getMessage());
        }
    }
}
