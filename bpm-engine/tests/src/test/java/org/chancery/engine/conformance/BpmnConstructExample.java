package org.chancery.engine.conformance;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A BPMN construct: its model, the actions to run, and forgeries with their expected findings.
 *
 * @param calls shorthand for the process 'called', if any
 * @param forgeries maps each forgery to its expected findings, each as 'code element'
 */
record BpmnConstructExample(
        String name,
        String facts,
        Map<String, Object> given,
        String sketch,
        Optional<String> calls,
        List<String> actions,
        Map<String, List<String>> forgeries) {

    @Override
    public String toString() {
        return name;
    }

    static List<BpmnConstructExample> all() throws IOException {
        List<BpmnConstructExample> all = new ArrayList<>();
        try (BufferedReader in = new BufferedReader(new InputStreamReader(
                BpmnConstructExample.class.getResourceAsStream("constructs.txt"), StandardCharsets.UTF_8))) {
            Parser parser = null;
            for (String line : in.lines().toList()) {
                if (line.startsWith("== ")) {
                    parser = new Parser(line.substring(3).strip());
                    all.add(null);
                }
                if (parser != null) {
                    parser.parseLine(line);
                    all.set(all.size() - 1, parser.build());
                }
            }
        }
        return all;
    }

    private static final class Parser {
        private final String name;
        private final StringBuilder sketch = new StringBuilder();
        private final Map<String, Object> given = new HashMap<>();
        private final List<String> actions = new ArrayList<>();
        private final Map<String, List<String>> forgeries = new LinkedHashMap<>();
        private String facts = "";
        private Optional<String> calls = Optional.empty();

        Parser(String name) {
            this.name = name;
        }

        void parseLine(String line) {
            if (line.isBlank() || line.startsWith("#") || line.startsWith("==")) {
                return;
            }
            int colon = line.indexOf(": ");
            String rest = line.substring(colon + 2);
            switch (colon < 0 ? "" : line.substring(0, colon)) {
                case "facts" -> facts = rest.strip();
                case "given" -> {
                    for (String pair : rest.split(", ")) {
                        given.put(pair.split("=")[0], ScriptedEngineFixture.parseValue(pair.split("=")[1]));
                    }
                }
                case "calls" -> calls = Optional.of(rest.replace('|', '\n'));
                case "does" -> actions.addAll(List.of(rest.split("; ")));
                case "lie" -> {
                    String[] parts = rest.split(" => ");
                    forgeries.put(parts[0], List.of(parts[1].split(", ")));
                }
                default -> sketch.append(line).append('\n');
            }
        }

        BpmnConstructExample build() {
            return new BpmnConstructExample(name, facts, given, sketch.toString(), calls, actions, forgeries);
        }
    }
}
