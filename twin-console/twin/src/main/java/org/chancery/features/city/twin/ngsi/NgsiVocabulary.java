package org.chancery.features.city.twin.ngsi;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;

/** The terms of the two built-in contexts. */
public final class NgsiVocabulary {

    static final String NGSI_LD = "https://uri.etsi.org/ngsi-ld/";

    /** The namespace of terms that no context defines (4.4). */
    public static final String DEFAULT_NAMESPACE = NGSI_LD + "default-context/";

    static final String QUALITY = "quality";
    static final String STAGE = "stage";
    static final String CASE = "case";
    static final String DOUBT = "doubt";
    static final String VOUCHED_BY = "vouchedBy";

    /** The types that are terms of the city context. A new one would rename stored data. */
    public static final Set<String> TYPES = Set.of(
            CityVocabulary.DISTRICT,
            CityVocabulary.CORRIDOR,
            CityVocabulary.ROAD,
            CityVocabulary.SIGNAL,
            CityVocabulary.SIGN,
            CityVocabulary.BUS_LINE,
            CityVocabulary.BUS,
            CityVocabulary.DETECTOR,
            CityVocabulary.AIR_STATION,
            CityVocabulary.METER,
            CityVocabulary.LAMP,
            CityVocabulary.POST,
            CityVocabulary.GATEWAY,
            CityVocabulary.PARCEL,
            CityVocabulary.BUILDING,
            CityVocabulary.SCHOOL,
            CityVocabulary.COMPANY,
            CityVocabulary.LICENCE,
            CityVocabulary.WATER,
            CityVocabulary.PARK,
            CityVocabulary.RAILWAY,
            CityVocabulary.WALKWAY);

    /** The reported attributes that are terms of the published JSON-LD context. A new one would rename stored data. */
    public static final Set<String> READINGS = Set.of(
            CityVocabulary.OCCUPANCY,
            CityVocabulary.SPEED,
            CityVocabulary.QUEUE,
            CityVocabulary.FLOW,
            CityVocabulary.TRAVEL_TIME,
            CityVocabulary.TURNS,
            CityVocabulary.LONGITUDE,
            CityVocabulary.LATITUDE,
            CityVocabulary.AQI,
            CityVocabulary.PM25,
            CityVocabulary.ENERGY,
            CityVocabulary.POWER,
            CityVocabulary.PROGRAMME,
            CityVocabulary.MESSAGE,
            CityVocabulary.SERVICE,
            CityVocabulary.SWITCH,
            CityVocabulary.REGIME);

    private static final List<String> CONTROLLABLE = List.of(
            CityVocabulary.PROGRAMME,
            CityVocabulary.MESSAGE,
            CityVocabulary.SERVICE,
            CityVocabulary.SWITCH,
            CityVocabulary.REGIME);

    /** The attributes of city entities that only devices and cases may set. */
    static final Set<String> DYNAMIC_ATTRIBUTES =
            Set.copyOf(Stream.of(READINGS.stream(), CONTROLLABLE.stream().map(NgsiVocabulary::desiredName))
                    .flatMap(names -> names)
                    .toList());

    /** See {@link ProtectedEntityAttributes}. */
    static final List<String> TOPOLOGY_ATTRIBUTES = List.of(
            CityVocabulary.PERSONAL,
            CityVocabulary.PERIOD,
            CityVocabulary.IN_DISTRICT,
            CityVocabulary.ON_CORRIDOR,
            CityVocabulary.ENDS_AT,
            CityVocabulary.NEXT_ROADS,
            CityVocabulary.IN_BUILDING,
            CityVocabulary.ON_PARCEL,
            CityVocabulary.HOLDER,
            CityVocabulary.OBSERVES,
            CityVocabulary.NEIGHBOURS,
            CityVocabulary.MAPPING,
            CityVocabulary.ENTRY,
            CityVocabulary.MEASURE);

    private static final List<String> STATIC_ATTRIBUTES = List.of(
            CityVocabulary.NAME,
            CityVocabulary.ALTERNATE_NAME,
            CityVocabulary.SPEED_LIMIT,
            CityVocabulary.ROAD_CLASS,
            CityVocabulary.STREET_ADDRESS,
            CityVocabulary.HEIGHT,
            CityVocabulary.AREA,
            CityVocabulary.DIVERSION,
            CityVocabulary.INCIDENT,
            CityVocabulary.WEATHER,
            CityVocabulary.USE,
            CityVocabulary.SECTOR,
            CityVocabulary.CREDIT_CODE,
            CityVocabulary.BUSINESS_SCOPE,
            CityVocabulary.REGISTER,
            CityVocabulary.GRANTED_UNDER,
            CityVocabulary.ISSUED_AT,
            QUALITY,
            STAGE,
            CASE,
            DOUBT,
            VOUCHED_BY);

    static final Map<String, String> CITY_TERMS = new TreeMap<>();

    /** The core context's prefix, and those of its terms that can name a type or attribute. They never change. */
    static final Map<String, String> CORE_TERMS = new TreeMap<>(
            Map.of("description", "http://purl.org/dc/terms/description", "title", "http://purl.org/dc/terms/title"));

    static {
        Stream.of(TYPES, DYNAMIC_ATTRIBUTES, TOPOLOGY_ATTRIBUTES, STATIC_ATTRIBUTES)
                .flatMap(terms -> terms.stream())
                .forEach(term -> CITY_TERMS.put(term, CityVocabulary.NAMESPACE + term));
        List.of(CityVocabulary.LOCATION, "observationSpace", "operationSpace", "status", "reason")
                .forEach(term -> CORE_TERMS.put(term, NGSI_LD + term));
        CORE_TERMS.put("ngsi-ld", NGSI_LD);
    }

    private NgsiVocabulary() {}

    /** Returns the IRI of a stored type or attribute name, used in both JSON-LD and RDF. */
    public static String iri(String name) {
        return JsonLdContext.toIri(name);
    }

    /** Returns whether a reading with this name would hide an entity's identity, position or links. */
    public static boolean isReserved(String attribute) {
        return List.of("id", "type", CityVocabulary.NAME, CityVocabulary.LOCATION)
                        .contains(attribute)
                || TOPOLOGY_ATTRIBUTES.contains(attribute);
    }

    /** Returns whether the name describes entities or readings in one of the built-in contexts. */
    public static boolean isStaticTerm(String name) {
        return STATIC_ATTRIBUTES.contains(name) || CORE_TERMS.containsKey(name);
    }

    /** Returns the name of the attribute that holds the desired value, such as {@code desiredProgramme}. */
    static String desiredName(String attribute) {
        return "desired" + Character.toUpperCase(attribute.charAt(0)) + attribute.substring(1);
    }

    /** Returns the {@code @context} value of a built-in context. The city context includes the core. */
    static Optional<Map<String, Object>> context(String name) {
        Map<String, Object> terms = new TreeMap<>(coreContext());
        if (name.equals("city")) {
            terms.putAll(CITY_TERMS);
        }
        return Optional.of(terms).filter(_ -> name.equals("city") || name.equals("core"));
    }

    /** Returns the subset of the core context (annex B) needed to read our entities and notifications as JSON-LD. */
    private static Map<String, Object> coreContext() {
        Map<String, Object> terms =
                NgsiJson.of("@version", 1.1, "@vocab", DEFAULT_NAMESPACE, "id", "@id", "type", "@type");
        terms.putAll(CORE_TERMS);
        Stream.of("Property Relationship GeoProperty LanguageProperty Notification unitCode lang data".split(" "))
                .forEach(term -> terms.put(term, NGSI_LD + term));
        Stream.of("observedAt", "notifiedAt", "deletedAt")
                .forEach(term -> terms.put(term, NgsiJson.of("@id", NGSI_LD + term, "@type", NGSI_LD + "DateTime")));
        String geoJson = "https://purl.org/geojson/vocab#";
        GeoJsonCodec.TYPES.forEach(term -> terms.put(term, geoJson + term));
        terms.put("coordinates", NgsiJson.of("@id", geoJson + "coordinates", "@container", "@list"));
        terms.put("value", NGSI_LD + "hasValue");
        terms.put("values", NgsiJson.of("@id", NGSI_LD + "hasValues", "@container", "@list"));
        terms.put("object", NgsiJson.of("@id", NGSI_LD + "hasObject", "@type", "@id"));
        terms.put("languageMap", NgsiJson.of("@id", NGSI_LD + "hasLanguageMap", "@container", "@language"));
        terms.put("subscriptionId", NgsiJson.of("@id", NGSI_LD + "subscriptionId", "@type", "@id"));
        return terms;
    }

    /** Returns an entity's description as normalized JSON in maps and lists, for a request with the default context. */
    public static Map<String, Object> toJson(CityEntity entity) {
        Map<String, Object> json = NgsiJson.of("id", entity.id(), "type", entity.type());
        entity.attributes().forEach((name, attribute) -> json.put(name, NgsiAttributeCodec.toJson(attribute)));
        return json;
    }
}
