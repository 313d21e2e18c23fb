package org.chancery.perf.hostile;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.perf.gate.RegistrationWorkload;
import tools.jackson.databind.JsonNode;

/** Sends malformed input to each operation of the OpenAPI description in turn, and to paths that it leaves out. */
final class MalformedRequestGenerator {

    /** None is a valid name, so an administrator's request creates nothing. */
    private static final List<String> VALUES = List.of(
            "-1",
            "0",
            "99999999999999999999",
            "9223372036854775807",
            "1e999",
            "NaN",
            "' OR 1=1",
            "${7*7}",
            "<b>",
            "名😀",
            "\0",
            "(".repeat(500),
            "X".repeat(900),
            "urn:ngsi-ld:X:1",
            "+999999999-12-31T23:59:59Z",
            " ",
            "[[",
            ",");

    private static final List<String> JSON_VALUES = List.of(
            "null",
            "[]",
            "{}",
            "[null]",
            "[{}]",
            "-1",
            "1e999999999",
            "true",
            "\"\"",
            "\"\\u0000\\ud800\"",
            "{\"a\":null}",
            "{\"a\":{\"value\":[],\"type\":\"Date\"}}",
            "{\"registeredCapital\":{\"value\":\"1e999999999\"},\"staffExpected\":{\"value\":1e999999999}}",
            "[".repeat(5_000),
            "{",
            "");

    private static final List<String> TYPES = List.of(
            "application/ld+json",
            "application/json;charset=x",
            "a",
            "*/*",
            RawHttpClient.FORM,
            "multipart/form-data",
            "multipart/form-data; boundary=b",
            "application/sparql-query");

    private static final List<String> HEADERS = List.of(
            "Accept", "Accept-Language", "Link", "Range", "Idempotency-Key", "Chancery-After", "If-Modified-Since");

    /** Method, path, and the names of parameters or members. */
    private static final String OTHER_OPERATIONS = """
            GET /engine-rest/task maxResults firstResult sortBy dueDate processVariables assigneeExpression
            POST /engine-rest/task sorting processVariables orQueries dueDate
            GET /engine-rest/task/{id}
            GET /engine-rest/history/process-instance startedAfter maxResults
            POST /engine-rest/task/{id}/complete variables
            POST /engine-rest/task/{id}/claim userId
            POST /engine-rest/process-definition/key/{key}/start variables
            POST /engine-rest/process-definition/key/%s/start variables
            POST /engine-rest/decision-definition/key/{key}/evaluate variables
            PUT /engine-rest/job/{id}/retries retries
            POST /engine-rest/deployment/create
            GET /?v-r=init location query v-sw v-tzid v-curdate
            GET /?v-r=init&location=login query v-sw v-tzid v-curdate
            POST /?v-r=uidl v-uiId rpc csrfToken
            POST /?v-r=heartbeat v-uiId
            GET /VAADIN/push?v-r=push v-uiId X-Atmosphere-Transport
            GET /VAADIN/dynamic/resource/{ui}/{key}/{name}
            GET /VAADIN/build/{file}
            GET /console/{file}
            GET /{route} v-r
            POST /login username password
            POST /login/passkey answer
            GET /receipts/{number}/{leaf}
            GET /documents/{number}/{id}
            GET /documentation/{name}.html
            GET /actuator/health/{group}
            """.formatted(RegistrationWorkload.SERVICE);

    private record Operation(String method, String path, List<String> names) {}

    private final List<Operation> operations = new ArrayList<>();
    private final Set<Operation> reached = ConcurrentHashMap.newKeySet();

    MalformedRequestGenerator(JsonNode description) {
        description
                .path("paths")
                .forEachEntry((path, item) -> item.forEachEntry((method, operation) -> {
                    if (operation.has("responses")) {
                        List<String> names = new ArrayList<>(List.of("id", "type", "@context"));
                        collectNames(description, operation.path("parameters"), names);
                        collectNames(description, operation.path("requestBody"), names);
                        operations.add(new Operation(method.toUpperCase(Locale.ROOT), path, names));
                    }
                }));
        OTHER_OPERATIONS
                .lines()
                .map(line -> List.of(line.split(" ")))
                .forEach(words ->
                        operations.add(new Operation(words.get(0), words.get(1), words.subList(2, words.size()))));
    }

    private static void collectNames(JsonNode description, JsonNode node, List<String> names) {
        Stream.concat(
                        Stream.of(node),
                        node.findValuesAsString("$ref").stream()
                                .map(reference -> description.at(reference.substring(1))))
                .forEach(part -> {
                    names.addAll(part.findValuesAsString("name"));
                    part.findValues("properties")
                            .forEach(members -> members.propertyNames().forEach(names::add));
                });
    }

    int size() {
        return operations.size();
    }

    /** Counts the operations for which a request got past authentication and the limits. */
    int reached() {
        return reached.size();
    }

    void send(RawHttpClient client, int index, Random random) {
        Operation operation = operations.get(index % size());
        String path = Pattern.compile("\\{.*?}").matcher(operation.path).replaceAll(variable -> value(random));
        StringJoiner query = new StringJoiner("&", path.contains("?") ? "&" : "?", "").setEmptyValue("");
        StringJoiner members = new StringJoiner(",", "{", "}");
        for (String name : operation.names) {
            if (random.nextInt(operation.names.size() + 1) < 2) {
                query.add(name + "=" + value(random));
                members.add("\"" + name + "\":" + pick(JSON_VALUES, random));
            }
        }
        boolean read = operation.method.equals("GET");
        String body = random.nextInt(3) == 0 ? pick(JSON_VALUES, random) : members.toString();
        int status = client.send(
                        operation.method,
                        read || random.nextBoolean() ? path + query : path,
                        random.nextInt(5) == 0 ? pick(TYPES, random) : RawHttpClient.JSON,
                        read ? "" : body,
                        random.nextInt(4) == 0 ? pick(HEADERS, random) + ": " + pick(VALUES, random) : "Accept: */*")
                .status();
        if (!Set.of(0, 401, 429, 503).contains(status)) {
            reached.add(operation);
        }
    }

    private static String value(Random random) {
        return random.nextInt(30) == 0 ? "%ff%" : URLEncoder.encode(pick(VALUES, random), UTF_8);
    }

    static <T> T pick(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
