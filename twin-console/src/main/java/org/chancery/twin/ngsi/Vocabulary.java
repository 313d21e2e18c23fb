package org.chancery.twin.ngsi;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.chancery.twin.Terms;

/** The terms of the two built-in contexts, and the units of the city's readings. */
public final class Vocabulary {

    static final String NGSI_LD = "https://uri.etsi.org/ngsi-ld/";

    /** The namespace of terms that no context defines (4.4). */
    public static final String DEFAULT = NGSI_LD + "default-context/";

    static final String QUALITY = "quality";
    static final String STAGE = "stage";
    static final String CASE = "case";
    static final String DOUBT = "doubt";

    static final Set<String> TYPES = Set.of(
            Terms.DISTRICT,
            Terms.CORRIDOR,
            Terms.ROAD,
            Terms.SIGNAL,
            Terms.SIGN,
            Terms.BUS_LINE,
            Terms.BUS,
            Terms.DETECTOR,
            Terms.AIR_STATION,
            Terms.METER,
            Terms.LAMP,
            Terms.POST,
            Terms.PARCEL,
            Terms.BUILDING,
            Terms.SCHOOL,
            Terms.COMPANY,
            Terms.LICENCE);

    /** UN/CEFACT common codes, by attribute. */
    static final Map<String, String> UNITS = Map.ofEntries(
            Map.entry(Terms.OCCUPANCY, "P1"),
            Map.entry(Terms.SPEED, "KMH"),
            Map.entry(Terms.QUEUE, "C62"),
            Map.entry(Terms.FLOW, "H10"),
            Map.entry(Terms.TRAVEL_TIME, "SEC"),
            Map.entry(Terms.LONGITUDE, "DD"),
            Map.entry(Terms.LATITUDE, "DD"),
            Map.entry(Terms.AQI, "C62"),
            Map.entry(Terms.PM25, "GQ"),
            Map.entry(Terms.ENERGY, "KWH"),
            Map.entry(Terms.POWER, "KWT"));

    private static final List<String> ORDERED =
            List.of(Terms.PROGRAMME, Terms.MESSAGE, Terms.SERVICE, Terms.SWITCH, Terms.REGIME);

    /** The attributes of city entities that only devices and cases may set. */
    static final Set<String> LIVE = Set.copyOf(Stream.of(
                    UNITS.keySet().stream(), ORDERED.stream(), ORDERED.stream().map(Vocabulary::desired))
            .flatMap(names -> names)
            .toList());

    /** See {@link Wiring}. */
    static final List<String> WIRING = List.of(
            Terms.PERSONAL,
            Terms.PERIOD,
            Terms.IN_DISTRICT,
            Terms.ON_CORRIDOR,
            Terms.ENDS_AT,
            Terms.IN_BUILDING,
            Terms.ON_PARCEL,
            Terms.HOLDER,
            Terms.OBSERVES,
            Terms.NEIGHBOURS,
            Terms.ENTRY,
            Terms.MEASURE);

    private static final List<String> DESCRIBED = List.of(
            Terms.NAME,
            Terms.SPEED_LIMIT,
            Terms.STREET_ADDRESS,
            Terms.HEIGHT,
            Terms.USE,
            Terms.SECTOR,
            Terms.CREDIT_CODE,
            Terms.BUSINESS_SCOPE,
            Terms.REGISTER,
            Terms.GRANTED_UNDER,
            Terms.ISSUED_AT,
            QUALITY,
            STAGE,
            CASE,
            DOUBT);

    static final Map<String, String> CITY_TERMS = new TreeMap<>();

    /** The core context's prefix, and those of its terms that can name a type or attribute. They never change. */
    static final Map<String, String> CORE_TERMS = new TreeMap<>(
            Map.of("description", "http://purl.org/dc/terms/description", "title", "http://purl.org/dc/terms/title"));

    static {
        Stream.of(TYPES, LIVE, WIRING, DESCRIBED)
                .flatMap(terms -> terms.stream())
                .forEach(term -> CITY_TERMS.put(term, Terms.NAMESPACE + term));
        List.of(Terms.LOCATION, "observationSpace", "operationSpace", "status", "reason")
                .forEach(term -> CORE_TERMS.put(term, NGSI_LD + term));
        CORE_TERMS.put("ngsi-ld", NGSI_LD);
    }

    private Vocabulary() {}

    /** Returns the IRI of a stored type or attribute name, used in both JSON-LD and RDF. */
    public static String iri(String name) {
        return Context.iri(name);
    }

    /** Returns the name of the attribute that holds the desired value, such as {@code desiredProgramme}. */
    static String desired(String attribute) {
        return "desired" + Character.toUpperCase(attribute.charAt(0)) + attribute.substring(1);
    }

    /** Returns the {@code @context} value of a built-in context. The city context includes the core. */
    static Optional<Map<String, Object>> context(String name) {
        Map<String, Object> terms = new TreeMap<>(core());
        if (name.equals("city")) {
            terms.putAll(CITY_TERMS);
        }
        return Optional.of(terms).filter(any -> name.equals("city") || name.equals("core"));
    }

    /** Returns the subset of the core context (annex B) needed to read our entities and notifications as JSON-LD. */
    private static Map<String, Object> core() {
        Map<String, Object> terms = Json.of("@version", 1.1, "@vocab", DEFAULT, "id", "@id", "type", "@type");
        terms.putAll(CORE_TERMS);
        Stream.of("Property Relationship GeoProperty LanguageProperty Notification unitCode lang data".split(" "))
                .forEach(term -> terms.put(term, NGSI_LD + term));
        Stream.of("observedAt", "notifiedAt", "deletedAt")
                .forEach(term -> terms.put(term, Json.of("@id", NGSI_LD + term, "@type", NGSI_LD + "DateTime")));
        String geoJson = "https://purl.org/geojson/vocab#";
        Geometries.TYPES.forEach(term -> terms.put(term, geoJson + term));
        terms.put("coordinates", Json.of("@id", geoJson + "coordinates", "@container", "@list"));
        terms.put("value", NGSI_LD + "hasValue");
        terms.put("values", Json.of("@id", NGSI_LD + "hasValues", "@container", "@list"));
        terms.put("object", Json.of("@id", NGSI_LD + "hasObject", "@type", "@id"));
        terms.put("languageMap", Json.of("@id", NGSI_LD + "hasLanguageMap", "@container", "@language"));
        terms.put("subscriptionId", Json.of("@id", NGSI_LD + "subscriptionId", "@type", "@id"));
        return terms;
    }
}
