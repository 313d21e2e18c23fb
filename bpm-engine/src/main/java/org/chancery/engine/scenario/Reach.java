package org.chancery.engine.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.chancery.engine.EngineException;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.ModelXml;
import org.chancery.engine.Scenarios.Coverage;
import org.chancery.engine.Scenarios.Part;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.throwaway.ThrowAwayEngine;
import org.chancery.ledger.Leaf;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/** Computes which elements, flows and rules of a set of files the records of a ledger cover. */
final class Reach {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern ELEMENT =
            Pattern.compile("\\w+(Event|Task|Gateway|SubProcess)|task|subProcess|callActivity|transaction");
    private static final Set<String> REACHING = Set.of("started", "passed", "completed", "taken");

    /** Keyed by file hash and id, as in records. */
    private final Map<List<String>, Part> parts = new HashMap<>();

    private final Set<String> processes = new LinkedHashSet<>();

    Reach(ModelFiles files) {
        files.ending(".bpmn").forEach(this::read);
        files.ending(".dmn").forEach(this::read);
    }

    private void read(String file, String text) {
        try {
            read(file, ModelFiles.hash(text), ModelXml.parse(text.getBytes(StandardCharsets.UTF_8)));
        } catch (SAXException | IOException unreadable) {
            return; // the deployment reports the error
        }
    }

    private void read(String file, String hash, Element element) {
        String id = element.getAttribute("id");
        if (element.getLocalName().equals("process")) {
            if (!element.getAttribute("isExecutable").equals("true")) {
                return;
            }
            processes.add(id);
        }
        kind(element.getLocalName()).ifPresent(kind -> parts.put(List.of(hash, id), new Part(file, kind, id)));
        for (Node child = element.getFirstChild(); child != null; child = child.getNextSibling()) {
            if (child instanceof Element inner && !inner.getLocalName().equals("extensionElements")) {
                read(file, hash, inner);
            }
        }
    }

    private static Optional<Part.Kind> kind(String tag) {
        return switch (tag) {
            case "rule" -> Optional.of(Part.Kind.RULE);
            case "sequenceFlow" -> Optional.of(Part.Kind.FLOW);
            default ->
                Optional.of(Part.Kind.ELEMENT)
                        .filter(element -> ELEMENT.matcher(tag).matches());
        };
    }

    /** Returns the keys of the executable processes. */
    Set<String> processes() {
        return Collections.unmodifiableSet(processes);
    }

    Coverage whole() {
        return new Coverage(Set.copyOf(parts.values()));
    }

    /** Returns the coverage of the engine's records from this leaf on. */
    Coverage in(ThrowAwayEngine engine, long from) {
        return new Coverage(LongStream.range(from, engine.ledger().head().size())
                .mapToObj(engine.ledger()::leaf)
                .flatMap(leaf -> named(leaf, engine.open(leaf)).stream())
                .map(parts::get)
                .filter(Objects::nonNull)
                .collect(Collectors.toSet()));
    }

    /** Also reads the private part, which holds oversized transition lists and withheld rule matches. */
    private static List<List<String>> named(Leaf leaf, Optional<PrivatePart> part) {
        JsonNode record = tree(leaf.publicPart());
        JsonNode details = tree(part.map(PrivatePart::details).orElse(new byte[0]));
        JsonNode withheld = tree(part.map(PrivatePart::withheld).orElse(new byte[0]));
        JsonNode transitions = details.isArray() ? details : record.path("transitions");
        List<List<String>> named = new ArrayList<>();
        for (int i = 0; i < transitions.size(); i++) {
            JsonNode told = transitions.get(i);
            if (REACHING.contains(told.path("type").asText())) {
                String model = told.path("model").asText(record.path("model").asText());
                named.add(List.of(model, told.path("element").asText()));
                told.path("flows").forEach(flow -> named.add(List.of(model, flow.asText())));
            }
            JsonNode decision = told.path("decision");
            (decision.has("rules") ? decision : withheld.path(Integer.toString(i)))
                    .path("rules")
                    .forEach(rule -> named.add(List.of(decision.path("model").asText(), rule.asText())));
        }
        return named;
    }

    private static JsonNode tree(byte[] json) {
        try {
            return JSON.readTree(json);
        } catch (IOException e) {
            throw new EngineException.Failed("a leaf is not a record", e);
        }
    }
}
