package org.chancery.engine.api.model;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.module.EngineModules;

/**
 * The optional file {@code pack.json} of a service.
 *
 * @param process the key of the main process
 * @param modules the ids of the {@linkplain EngineModule modules} that must be installed
 * @param services the keys of the processes that must be deployed first
 */
public record PackManifest(String process, List<String> modules, List<String> services) {

    public static final String FILE = "pack.json";

    private static final ObjectMapper JSON = new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    private static final int MAX_LENGTH = 4_000;
    private static final Set<String> MEMBERS = Set.of("process", "modules", "services");

    /** Returns empty if the text is not JSON, or has an unknown member or one of the wrong type. */
    public static Optional<PackManifest> parse(String text) {
        JsonNode json;
        try {
            json = JSON.readTree(text.length() > MAX_LENGTH ? "" : text);
        } catch (JsonProcessingException malformed) {
            return Optional.empty();
        }
        JsonNode modules = json.path("modules");
        JsonNode services = json.path("services");
        boolean valid = json.path("process").isTextual()
                && isNameList(modules)
                && isNameList(services)
                && json.propertyStream().allMatch(member -> MEMBERS.contains(member.getKey()));
        return valid
                ? Optional.of(new PackManifest(json.path("process").asText(), names(modules), names(services)))
                : Optional.empty();
    }

    private static boolean isNameList(JsonNode list) {
        return list.isMissingNode() || list.isArray() && list.valueStream().allMatch(JsonNode::isTextual);
    }

    private static List<String> names(JsonNode list) {
        return list.valueStream().map(JsonNode::asText).toList();
    }

    public List<String> missingModules() {
        return modules.stream().filter(id -> !EngineModules.isInstalled(id)).toList();
    }
}
