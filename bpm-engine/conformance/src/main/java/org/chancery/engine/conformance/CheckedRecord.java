package org.chancery.engine.conformance;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.InflaterInputStream;
import org.chancery.audit.conformance.FindingKey;
import org.chancery.engine.api.value.CaseValueCodec;
import org.chancery.engine.spi.conformance.ModuleChecker;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/**
 * The parts of a public or opened record that the checker reads. Ambiguous input is rejected: duplicate keys,
 * trailing content, case names that could collide once signed, and numbers outside the range of RFC 8785.
 *
 * @param caseName the record's only case; empty if it has none or several
 */
record CheckedRecord(long leaf, String kind, Instant time, String caseName, List<RecordStep> steps) {

    private static final Set<Object> VERSIONS = Set.of(2, 3, 4);

    /** The events that decide what the log's rules are, and who may change them. A leaf must show each. */
    private static final Set<String> PUBLIC_EVENTS = Stream.concat(
                    Stream.of("""
                            deployed adopted release-proposed release-approved release-in-force calendar-set
                            ledger-added anchored nodes-proposed nodes-confirmed node-key schema-changed
                            key-added key-retired key-compromised group-key-renewed""".split("\\s+")),
                    ModuleCheckerRunner.EXTENSIONS.stream().flatMap(module -> module.publicEvents().stream()))
            .collect(Collectors.toUnmodifiableSet());

    /** What a leaf leaves out of a detached event. */
    private static final Set<String> CASE_MEMBERS =
            Set.of("case", "process", "version", "model", "element", "instance", "scope", "form", "set", "findingKey");

    private static final ObjectMapper JSON = JsonMapper.builderWithJackson2Defaults()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    /** Parses input that other tools might accept as a record. */
    private static final ObjectMapper LENIENT =
            JsonMapper.builderWithJackson2Defaults().build();

    /** Excludes spaces, control characters and lone surrogates, which are altered in signed lists. */
    private static final Pattern CASE_NAME = Pattern.compile("(?U)\\p{Graph}{1,200}");

    /** Digit limit on each side of the point; above a double's range. Longer numbers could exhaust memory. */
    private static final int MAX_DIGITS = 400;

    private static final int MAX_INFLATED_BYTES = 2 * 1024 * 1024;

    private static final TypeReference<Map<String, Object>> OBJECT = new TypeReference<>() {};

    /** Thrown if a leaf is not a record of a supported version. */
    static final class UnreadableException extends Exception {

        private final transient Set<String> cases;

        /** @param cases the cases it refers to, as far as they can be parsed */
        private UnreadableException(String reason, Throwable cause, Set<String> cases) {
            super(reason, cause);
            this.cases = cases;
        }

        Set<String> cases() {
            return cases;
        }
    }

    static CheckedRecord parse(long leaf, byte[] json) throws UnreadableException {
        return parse(leaf, json, true);
    }

    /** @param complete false for the record of a receipt, in which events and the header may be withheld */
    static CheckedRecord parse(long leaf, byte[] json, boolean complete) throws UnreadableException {
        Map<String, Object> members;
        try {
            members = JSON.readValue(json, OBJECT);
        } catch (JacksonException e) {
            throw new UnreadableException("not an unambiguous JSON object", e, casesIn(json));
        }
        if (members == null || members.get("v") == null || !VERSIONS.contains(members.get("v"))) {
            throw new UnreadableException("not a record of version " + VERSIONS, null, cases(members));
        }
        return parse(leaf, members, complete);
    }

    private static CheckedRecord parse(long leaf, Map<String, Object> members, boolean complete)
            throws UnreadableException {
        try {
            boolean confidential = members.containsKey("commitment");
            if (confidential && complete) {
                validateOpening(members);
            } else if (!confidential && members.containsKey("published")) { // readers would take it for the events
                throw new IllegalArgumentException("a public record has the member 'published'");
            }
            inflateTransitions(members);
            validateNumbers(members);
            Instant time = Instant.parse(text(members, "time"));
            boolean old = members.get("v") instanceof Number version && version.intValue() <= 3;
            List<RecordStep> steps = new ArrayList<>();
            for (Object transition : (List<?>) members.getOrDefault("transitions", List.of())) {
                if (!confidential) {
                    object(transition)
                            .put(ModuleChecker.Event.PUBLIC, old ? ModuleChecker.Event.ALWAYS_PUBLIC : "whole");
                }
                steps.add(parseStep(leaf, steps.size(), time, members, object(transition)));
            }
            return new CheckedRecord(leaf, text(members, "kind"), time, caseName(members), List.copyOf(steps));

        } catch (IOException | RuntimeException e) { // any member with an unexpected type or format
            throw new UnreadableException("not a valid record", e, cases(members));
        }
    }

    /**
     * Requires that a confidential record is opened, and that it means the same to those who see only a part of it: the
     * public, which sees the published events, and a bank, which sees one event with its finding key.
     */
    private static void validateOpening(Map<String, Object> members) {
        List<String> names = List.copyOf(members.keySet()); // those of the leaf follow the transitions
        int transitions = names.indexOf("transitions");
        if (transitions < 0
                || names.indexOf("commitment") != transitions + 1
                || names.indexOf("published") < transitions
                || members.containsKey("transitionsDeflated")) {
            throw new IllegalArgumentException("not an opened record");
        }
        List<Map<String, Object>> published = new ArrayList<>();
        for (Object transition : (List<?>) members.get("transitions")) {
            Map<String, Object> event = object(transition);
            String caseName = caseName(event.containsKey("case") ? event : members);
            if (event.containsKey("findingKey")
                    && !FindingKey.of(caseName).text().equals(event.get("findingKey"))) {
                throw new IllegalArgumentException("the finding key is of another case");
            }
            String type = text(event, "type");
            if (PUBLIC_EVENTS.contains(type) && !event.containsKey(ModuleChecker.Event.PUBLIC)
                    || type.equals("deployed") && !"whole".equals(event.get(ModuleChecker.Event.PUBLIC))) {
                throw new IllegalArgumentException("the leaf does not show an event that must be public");
            }
            if (event.containsKey(ModuleChecker.Event.PUBLIC)) {
                Map<String, Object> shown = new TreeMap<>(event);
                Object form = shown.remove(ModuleChecker.Event.PUBLIC);
                if ("detached".equals(form)) {
                    shown.keySet().removeAll(CASE_MEMBERS);
                } else if (!"whole".equals(form)) {
                    throw new IllegalArgumentException("an event is published in an unknown form");
                }
                published.add(shown);
            }
        }
        if (!published.equals(members.get("published"))) {
            throw new IllegalArgumentException("the leaf publishes other events than its opening has");
        }
    }

    /** Unpacks an oversized record. Its plain list, which offline verifiers read, must repeat exactly the statuses. */
    private static void inflateTransitions(Map<String, Object> members) throws IOException {
        if (!members.containsKey("transitionsDeflated")) {
            return;
        }
        byte[] deflated = Base64.getUrlDecoder().decode(text(members, "transitionsDeflated"));
        try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(deflated))) {
            List<?> all = JSON.readValue(in.readNBytes(MAX_INFLATED_BYTES), List.class);
            List<?> statuses = all.stream()
                    .filter(transition -> text(object(transition), "type").equals("status"))
                    .toList();
            if (in.read() >= 0 || !statuses.equals(members.get("transitions"))) {
                throw new IOException("the compressed transitions are too long or differ from the plain ones");
            }
            members.put("transitions", all);
        }
    }

    private static void validateNumbers(Object value) {
        switch (value) {
            case Map<?, ?> object -> object.values().forEach(CheckedRecord::validateNumbers);
            case Collection<?> list -> list.forEach(CheckedRecord::validateNumbers);
            case Integer small -> {}
            case Long small -> {}
            case Number number -> {
                BigDecimal decimal = new BigDecimal(number.toString());
                if (decimal.precision() > MAX_DIGITS || Math.abs((long) decimal.scale()) > MAX_DIGITS) {
                    throw new ArithmeticException("a number is out of range");
                }
            }
            case null, default -> {}
        }
    }

    private static Set<String> casesIn(byte[] json) {
        try {
            return cases(LENIENT.readValue(json, OBJECT));
        } catch (JacksonException e) {
            return Set.of();
        }
    }

    /** Extracts case names from a record of any version, assuming that they are in the usual members. */
    private static Set<String> cases(Map<String, Object> members) {
        if (members == null) {
            return Set.of();
        }
        Set<String> cases = new LinkedHashSet<>();
        cases.add(text(members, "case"));
        if (members.get("transitions") instanceof List<?> transitions) {
            transitions.forEach(item -> {
                if (item instanceof Map<?, ?> transition && transition.get("case") instanceof String name) {
                    cases.add(name);
                }
            });
        }
        cases.removeIf(name -> !CASE_NAME.matcher(name).matches());
        return cases;
    }

    private static RecordStep parseStep(
            long leaf, int number, Instant time, Map<String, Object> record, Map<String, Object> members) {
        Map<String, Object> model = members.containsKey("model") || members.containsKey("process") ? members : record;
        Map<String, Object> actor = object(record.getOrDefault("actor", Map.of()));
        return new RecordStep(
                leaf,
                number,
                stepTime(members, time),
                time,
                text(members, "type"),
                caseName(members.containsKey("case") ? members : record),
                text(members, "element"),
                text(members, "instance"),
                text(members, "scope"),
                parseModelRef(model),
                texts(members.get("flows")),
                parseFacts(members),
                actor.isEmpty()
                        ? Optional.empty()
                        : Optional.of(new RecordStep.StepActor(text(actor, "org"), text(actor, "key"))),
                members);
    }

    /** Returns the step's time, capped at the record's time. */
    private static Instant stepTime(Map<String, Object> members, Instant time) {
        Instant at = members.containsKey("at") ? Instant.parse(text(members, "at")) : time;
        return at.isAfter(time) ? time : at;
    }

    private static Optional<ModelRef> parseModelRef(Map<String, Object> members) {
        return members.get("version") instanceof Number version
                ? Optional.of(new ModelRef(text(members, "process"), version.longValue(), text(members, "model")))
                : Optional.empty();
    }

    private static List<String> texts(Object list) {
        return list instanceof List<?> all
                ? all.stream().map(String.class::cast).toList()
                : List.of();
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> object(Object value) {
        return (Map<String, Object>) value;
    }

    private static String caseName(Map<String, Object> members) {
        String name = text(members, "case");
        if (!name.isEmpty() && !CASE_NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("invalid case name");
        }
        return name;
    }

    private static String text(Map<String, Object> members, String name) {
        return ModuleChecker.textOf(members.get(name));
    }

    private static Map<String, Object> parseFacts(Map<String, Object> members) {
        Map<String, Object> facts = new TreeMap<>();
        object(members.getOrDefault("facts", Map.of()))
                .forEach((name, value) -> facts.put(name, CaseValueCodec.decode(value)));
        return facts;
    }
}
