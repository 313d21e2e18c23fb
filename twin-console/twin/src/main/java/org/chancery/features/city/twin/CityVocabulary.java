package org.chancery.features.city.twin;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** The entity types and attribute names that code refers to. {@link CityDomains} declares them and all others. */
public final class CityVocabulary {

    /** The prefix of these names in RDF and JSON-LD. It is an identifier, not a URL to fetch. */
    public static final String NAMESPACE = "https://chancery.org/city/";

    // Types

    public static final String DISTRICT = "District";

    /** Consecutive roads that are managed as a unit. */
    public static final String CORRIDOR = "Corridor";

    /** One direction between two junctions. */
    public static final String ROAD = "Road";

    /** Reports and accepts {@link #PROGRAMME}. */
    public static final String SIGNAL = "Signal";

    /** Reports and accepts {@link #MESSAGE}. */
    public static final String SIGN = "Sign";

    /** Reports and accepts {@link #SERVICE}. */
    public static final String BUS_LINE = "BusLine";

    /** Reports {@link #LONGITUDE}, {@link #LATITUDE} and {@link #SPEED}. */
    public static final String BUS = "Bus";

    /** Observes a road: {@link #OCCUPANCY}, {@link #SPEED}, {@link #QUEUE}, {@link #FLOW}, {@link #TRAVEL_TIME}. */
    public static final String DETECTOR = "Detector";

    /** Reports {@link #AQI} and {@link #PM25}. */
    public static final String AIR_STATION = "AirStation";

    /** Observes a building or a lamp: {@link #ENERGY} and {@link #POWER}. */
    public static final String METER = "Meter";

    /** Reports {@link #POWER}; reports and accepts {@link #SWITCH}. */
    public static final String LAMP = "Lamp";

    /** The terminal of the agency that carries out a {@link #MEASURE}; reports and accepts {@link #REGIME}. */
    public static final String POST = "Post";

    /** Sends its own JSON for devices that cannot sign, as its {@link #MAPPING} declares. Its name is its login. */
    public static final String GATEWAY = "Gateway";

    public static final String PARCEL = "Parcel";

    public static final String BUILDING = "Building";

    public static final String SCHOOL = "School";

    public static final String COMPANY = "Company";

    public static final String LICENCE = "Licence";

    /** A sea, lake or river, as an area or a line. It only helps to read the map, as parks and railways do. */
    public static final String WATER = "Water";

    /** A park or a wood. */
    public static final String PARK = "Park";

    public static final String RAILWAY = "Railway";

    /** A named street or path without through traffic, such as a pedestrian street. No route uses it. */
    public static final String WALKWAY = "Walkway";

    // Static attributes

    public static final String NAME = "name";

    public static final String LOCATION = "location";

    /** True for a device in a dwelling. */
    public static final String PERSONAL = "personal";

    /** Seconds between two reports of a device. */
    public static final String PERIOD = "period";

    public static final String IN_DISTRICT = "district";

    /** The corridor of a road, detector, signal, sign or bus line. */
    public static final String ON_CORRIDOR = "corridor";

    /** The signal at a road's end. */
    public static final String ENDS_AT = "signal";

    /** The roads that a vehicle may take after a road. */
    public static final String NEXT_ROADS = "nextRoads";

    /** The building of a school or a company. */
    public static final String IN_BUILDING = "building";

    /** The parcel of a building. */
    public static final String ON_PARCEL = "parcel";

    /** The company that holds a licence. */
    public static final String HOLDER = "holder";

    /** Where a gateway's messages have the device, the time and the values. */
    public static final String MAPPING = "mapping";

    public static final String OBSERVES = "observes";

    /** Devices that are expected to report similar values. */
    public static final String NEIGHBOURS = "neighbours";

    /** True for a detector where traffic enters the corridor. */
    public static final String ENTRY = "entry";

    /** The roads along which a sign diverts traffic, from the one that it {@link #OBSERVES} back to the corridor. */
    public static final String DIVERSION = "diversion";

    /** What obstructs a road: none, accident, roadworks. */
    public static final String INCIDENT = "incident";

    /** The weather on a corridor: clear, rain, fog, snow. */
    public static final String WEATHER = "weather";

    /** How prominent a road is on the map: main, local. */
    public static final String ROAD_CLASS = "roadClass";

    /** In km/h. */
    public static final String SPEED_LIMIT = "speedLimit";

    /**
     * The address of a building or parcel, such as {@code 示范路88号}. For a company or licence, its registered address.
     */
    public static final String STREET_ADDRESS = "streetAddress";

    /** Further names by which the search finds an entity, separated by semicolons. */
    public static final String ALTERNATE_NAME = "alternateName";

    /** The height of a building, in metres. */
    public static final String HEIGHT = "height";

    /** The registered area of a parcel, in square metres. */
    public static final String AREA = "area";

    /** The use of a parcel or building: dwelling, commerce, industry, site, public, park, farmland. */
    public static final String USE = "use";

    /** A company's sector: manufacturing, construction, catering, retail, services. */
    public static final String SECTOR = "sector";

    /** A post's measure: production, vehicles, fireworks, earthworks, barbecues, classes, cleaning. */
    public static final String MEASURE = "measure";
    /** A company's registered credit code. */
    public static final String CREDIT_CODE = "creditCode";

    public static final String BUSINESS_SCOPE = "businessScope";
    /** The register that lists a licence or a parcel. */
    public static final String REGISTER = "register";
    /** The key of the service that granted a licence. */
    public static final String GRANTED_UNDER = "grantedUnder";

    public static final String ISSUED_AT = "issuedAt";

    // Reported attributes

    /** The percentage of time that a detector is occupied. */
    public static final String OCCUPANCY = "occupancy";

    /** In km/h. */
    public static final String SPEED = "speed";

    /** The number of stationary vehicles. */
    public static final String QUEUE = "queue";

    /** Vehicles per hour. */
    public static final String FLOW = "flow";

    /** Seconds from one end of the road to the other, including the wait to enter it. */
    public static final String TRAVEL_TIME = "travelTime";

    /** The vehicles that have left a road since the last report, by the SUMO id of the next edge: {@code east=12 north=3}. */
    public static final String TURNS = "turns";

    public static final String LONGITUDE = "longitude";

    public static final String LATITUDE = "latitude";

    /** The air quality index according to HJ 633, from 0 to 500. */
    public static final String AQI = "aqi";

    /** Micrograms per cubic metre. */
    public static final String PM25 = "pm25";

    /** A meter's cumulative reading, in kWh. */
    public static final String ENERGY = "energy";

    /** In kW. */
    public static final String POWER = "power";

    // Attributes that are both reported and set by commands

    /** Either normal, or a {@link PlanCommand}. */
    public static final String PROGRAMME = "programme";

    /** Either blank, or a {@link PlanCommand}. */
    public static final String MESSAGE = "message";

    /** One of normal, priority. */
    public static final String SERVICE = "service";

    /** One of on, off, auto. */
    public static final String SWITCH = "switch";

    /** One of normal, blue, yellow, orange, red. */
    public static final String REGIME = "regime";

    private CityVocabulary() {}

    /** Builds an NGSI-LD id such as {@code urn:ngsi-ld:Road:A0B0}. */
    public static String id(String type, String name) {
        return "urn:ngsi-ld:" + type + ":" + name;
    }

    /** Builds an id from another system's key. */
    public static String idFromKey(String type, String key) {
        return id(type, encodeKey(key));
    }

    /** Writes the bytes that a device id may not contain as {@code ~XX}. */
    public static String encodeKey(String key) {
        return URLEncoder.encode(key, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A")
                .replace('%', '~');
    }
}
