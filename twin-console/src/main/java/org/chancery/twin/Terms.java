package org.chancery.twin;

/** The city's vocabulary. What an entity of each type must have is in {@code shapes/city.ttl}. */
public final class Terms {

    /** In RDF and JSON-LD each of these names follows this. It is a name, and no address to fetch from. */
    public static final String NAMESPACE = "https://chancery.org/city/";

    // Types

    public static final String DISTRICT = "District";

    /** Roads in a row that are managed as one. */
    public static final String CORRIDOR = "Corridor";

    /** One direction between two junctions. */
    public static final String ROAD = "Road";

    /** Reports and takes {@link #PROGRAMME}. */
    public static final String SIGNAL = "Signal";

    /** Reports and takes {@link #MESSAGE}. */
    public static final String SIGN = "Sign";

    /** Reports and takes {@link #SERVICE}. */
    public static final String BUS_LINE = "BusLine";

    /** Reports {@link #LONGITUDE}, {@link #LATITUDE} and {@link #SPEED}. */
    public static final String BUS = "Bus";

    /** Observes a road: {@link #OCCUPANCY}, {@link #SPEED}, {@link #QUEUE}, {@link #FLOW}, {@link #TRAVEL_TIME}. */
    public static final String DETECTOR = "Detector";

    /** Reports {@link #AQI} and {@link #PM25}. */
    public static final String AIR_STATION = "AirStation";

    /** Observes a building or a lamp: {@link #ENERGY} and {@link #POWER}. */
    public static final String METER = "Meter";

    /** Reports {@link #POWER}; reports and takes {@link #SWITCH}. */
    public static final String LAMP = "Lamp";

    /** The terminal of the body that carries out a {@link #MEASURE}; reports and takes {@link #REGIME}. */
    public static final String POST = "Post";

    public static final String PARCEL = "Parcel";

    public static final String BUILDING = "Building";

    public static final String SCHOOL = "School";

    public static final String COMPANY = "Company";

    public static final String LICENCE = "Licence";

    // Described

    public static final String NAME = "name";

    public static final String LOCATION = "location";

    /** True of a device in a dwelling. */
    public static final String PERSONAL = "personal";

    /** Seconds between two reports of a device. */
    public static final String PERIOD = "period";

    public static final String IN_DISTRICT = "district";

    /** Of a road, detector, signal, sign or bus line. */
    public static final String ON_CORRIDOR = "corridor";

    /** The signal at a road's end. */
    public static final String ENDS_AT = "signal";

    /** Of a school or a company. */
    public static final String IN_BUILDING = "building";

    /** Of a building. */
    public static final String ON_PARCEL = "parcel";

    /** A licence's company. */
    public static final String HOLDER = "holder";

    public static final String OBSERVES = "observes";

    /** Devices whose readings should be like this one's. */
    public static final String NEIGHBOURS = "neighbours";

    /** True of a detector where traffic enters its corridor. */
    public static final String ENTRY = "entry";

    /** In km/h. */
    public static final String SPEED_LIMIT = "speedLimit";

    /** Of a building or a parcel, such as {@code 示范路88号}; of a company or a licence, as its case gave it. */
    public static final String STREET_ADDRESS = "streetAddress";
    /** Of a building, in metres. */
    public static final String HEIGHT = "height";

    /** Of a parcel or a building: dwelling, commerce, industry, site, public, park. */
    public static final String USE = "use";

    /** Of a company: manufacturing, construction, catering, retail, services. */
    public static final String SECTOR = "sector";

    /** Of a post: production, vehicles, fireworks, earthworks, barbecues, classes, cleaning. */
    public static final String MEASURE = "measure";
    /** Of a company, as it was registered. */
    public static final String CREDIT_CODE = "creditCode";

    public static final String BUSINESS_SCOPE = "businessScope";
    /** In which a licence is entered. */
    public static final String REGISTER = "register";
    /** The key of the service that gave a licence. */
    public static final String GRANTED_UNDER = "grantedUnder";

    public static final String ISSUED_AT = "issuedAt";

    // Reported

    /** Per cent of the time. */
    public static final String OCCUPANCY = "occupancy";

    /** In km/h. */
    public static final String SPEED = "speed";

    /** Vehicles that stand. */
    public static final String QUEUE = "queue";

    /** Vehicles per hour. */
    public static final String FLOW = "flow";

    /** Seconds from one end of the road to the other, waiting to enter it included. */
    public static final String TRAVEL_TIME = "travelTime";

    public static final String LONGITUDE = "longitude";

    public static final String LATITUDE = "latitude";

    /** By HJ 633, 0 to 500. */
    public static final String AQI = "aqi";

    /** Micrograms per cubic metre. */
    public static final String PM25 = "pm25";

    /** The count of a meter, in kWh. */
    public static final String ENERGY = "energy";

    /** In kW. */
    public static final String POWER = "power";

    // Reported and desired

    /** One of normal, peak. */
    public static final String PROGRAMME = "programme";

    /** One of blank, divert. */
    public static final String MESSAGE = "message";

    /** One of normal, priority. */
    public static final String SERVICE = "service";

    /** One of on, off, auto. */
    public static final String SWITCH = "switch";

    /** One of normal, blue, yellow, orange, red. */
    public static final String REGIME = "regime";

    private Terms() {}

    /** An id as NGSI-LD likes it: {@code urn:ngsi-ld:Road:A0B0}. */
    public static String id(String type, String name) {
        return "urn:ngsi-ld:" + type + ":" + name;
    }
}
