package org.chancery.engine.lab;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.scenario.LabExercise;
import org.chancery.engine.spi.template.TemplateProperties;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * What a file {@code NAME.lab} declares. See {@code docs/reference/training.md}.
 *
 * @param service the key of the service that the learner drafts
 * @param exercises by name, in the file's order
 */
record Lab(String service, Map<String, LabExercise> exercises) {

    static final String SUFFIX = ".lab";

    private static final int MAX_EXERCISES = 10;

    /** @throws NotPermitted if the file is invalid */
    static Lab parse(String file) {
        JsonNode rules = readRules(file);
        String service = rules.path("service").asString("");
        JsonNode declared = rules.path("exercises");
        if (!service.matches(TemplateProperties.CODE)
                || !declared.isObject()
                || declared.isEmpty()
                || declared.size() > MAX_EXERCISES) {
            throw malformed();
        }
        Map<String, LabExercise> exercises = new LinkedHashMap<>();
        declared.forEachEntry((name, lines) -> exercises.put(name, parseExercise(name, lines)));
        return new Lab(service, exercises);
    }

    private static JsonNode readRules(String file) {
        try {
            return JsonCodec.JSON.readTree(file).path("lab");
        } catch (JacksonException e) {
            throw malformed();
        }
    }

    private static LabExercise parseExercise(String name, JsonNode lines) {
        if (!name.matches(TemplateProperties.CODE) || !lines.isArray()) {
            throw malformed();
        }
        LabExercise exercise = new LabExercise(
                lines.valueStream().map(node -> node.asString("")).collect(Collectors.joining("\n")));
        exercise.findInvalidLine().ifPresent(line -> {
            throw new NotPermitted("lab.line", Map.of("name", name, "line", line));
        });
        if (!exercise.hasExpectation()) {
            throw new NotPermitted("lab.no-expectation", Map.of("name", name));
        }
        return exercise;
    }

    private static NotPermitted malformed() {
        return new NotPermitted("lab.malformed", Map.of("max", MAX_EXERCISES));
    }
}
