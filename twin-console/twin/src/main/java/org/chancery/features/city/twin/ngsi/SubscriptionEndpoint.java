package org.chancery.features.city.twin.ngsi;

import static org.chancery.features.city.twin.ngsi.NgsiException.require;

import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The destination of notifications (5.2.15, 7.2). Its URI and headers may hold secrets and are never logged. */
record SubscriptionEndpoint(URI uri, NgsiMediaType accept, Map<String, String> headers, int qos, boolean mqtt5) {

    private static final Map<String, Integer> DEFAULT_PORTS =
            Map.of("http", 80, "https", 443, "mqtt", 1883, "mqtts", 8883);
    private static final int MAX_PAIRS = 16;

    /** Headers that control the framing or routing of a request. */
    private static final Set<String> RESERVED_HEADERS = Set.of(
            "host", "connection", "content-length", "content-type", "expect", "link", "transfer-encoding", "upgrade");

    static SubscriptionEndpoint parse(Object json) {
        Map<String, Object> members =
                NgsiJson.asObject(json, "endpoint", Set.of("uri", "accept", "receiverInfo", "notifierInfo"));
        URI uri = URI.create(NgsiJson.asUri(members.get("uri"), "endpoint.uri"));
        require(
                DEFAULT_PORTS.containsKey(uri.getScheme()) && uri.getHost() != null && uri.getPort() <= 65_535,
                "endpoint.uri must be http, https, mqtt or mqtts, with a host.");
        Map<String, String> headers = parsePairs(members, "receiverInfo");
        require(
                headers.keySet().stream().noneMatch(name -> RESERVED_HEADERS.contains(name.toLowerCase(Locale.ROOT))),
                "receiverInfo cannot set a reserved header.");
        Map<String, String> settings = parsePairs(members, "notifierInfo");
        NgsiJson.asObject(settings, "notifierInfo", Set.of("MQTT-QoS", "MQTT-Version"));
        String qos = settings.getOrDefault("MQTT-QoS", "0");
        String version = settings.getOrDefault("MQTT-Version", "mqtt5.0");
        require(qos.matches("[012]"), "MQTT-QoS must be 0, 1 or 2.");
        require(version.equals("mqtt5.0") || version.equals("mqtt3.1.1"), "MQTT-Version must be mqtt5.0 or mqtt3.1.1.");
        NgsiMediaType accept = NgsiMediaType.find(
                        NgsiJson.asString(members.getOrDefault("accept", NgsiMediaType.JSON.type), "accept"))
                .orElseThrow(() -> NgsiException.badData("accept must be application/json, ld+json or geo+json."));
        SubscriptionEndpoint endpoint =
                new SubscriptionEndpoint(uri, accept, headers, Integer.parseInt(qos), version.equals("mqtt5.0"));
        if (endpoint.isMqtt()) {
            require(
                    uri.getPath().matches("/[^$+#\\p{Cc}][^+#\\p{Cc}]*"),
                    "The path must be a topic without wildcards.");
        } else {
            require(uri.getUserInfo() == null, "Put credentials in an Authorization header in receiverInfo.");
        }
        return endpoint;
    }

    /** Parses key-value pairs (5.2.22). */
    private static Map<String, String> parsePairs(Map<String, Object> members, String name) {
        List<?> given = NgsiJson.member(members, name)
                .map(all -> NgsiJson.asList(all, name))
                .orElse(List.of());
        require(given.size() <= MAX_PAIRS, name + " has at most " + MAX_PAIRS + " pairs.");
        Map<String, String> pairs = new LinkedHashMap<>();
        for (Object item : given) {
            Map<String, Object> pair = NgsiJson.asObject(item, name, Set.of("key", "value"));
            String key = NgsiJson.asString(pair.get("key"), "A key");
            String value = NgsiJson.asString(pair.get("value"), "A value");
            require(key.matches("[\\w-]{1,100}") && value.matches("[ -~]{1,4000}"), name + " must fit HTTP headers.");
            pairs.put(key, value);
        }
        return pairs;
    }

    boolean isMqtt() {
        return uri.getScheme().startsWith("mqtt");
    }

    int port() {
        return uri.getPort() < 0 ? DEFAULT_PORTS.get(uri.getScheme()) : uri.getPort();
    }

    /** @param hosts each {@code host} or {@code host:port}; names are compared, never resolved */
    boolean isAllowedBy(List<String> hosts) {
        return hosts.stream()
                .anyMatch(host ->
                        host.equalsIgnoreCase(uri.getHost()) || host.equalsIgnoreCase(uri.getHost() + ":" + port()));
    }

    /** Returns the only part shown to users other than the owner, because paths and queries often hold secrets. */
    String origin() {
        return uri.getScheme() + "://" + uri.getHost() + ":" + port();
    }

    @Override
    public String toString() {
        return origin();
    }
}
