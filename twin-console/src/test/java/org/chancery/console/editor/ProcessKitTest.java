package org.chancery.console.editor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.engine.ModelFiles;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class ProcessKitTest {

    private static final ModelFiles FILES = ModelFiles.of(NewFile.FORM.files("asks"))
            .with(NewFile.DECISION.files("decides"))
            .with(Map.of("broken.dmn", "<!DOCTYPE a><a", "broken.form", "{"))
            .with(Map.of("p.bpmn", "<userTask c:candidateGroups='parks'/><userTask c:candidateGroups='${who}'/>"));

    @Test
    void whatTheDraftDeclaresIsOfferedThoughOtherFilesAreBroken() {
        JsonNode offers = kit(Locale.ENGLISH).get("offers");
        assertThat(offers.get("forms").propertyNames()).containsExactly("asks");
        assertThat(offers.get("decisions").propertyNames()).containsExactly("decides");
    }

    @Test
    void departmentsThatHaveAccountsOrTasksAreOfferedThoughTheyHaveNoName() {
        JsonNode departments = kit(Locale.ENGLISH).at("/offers/departments");
        assertThat(departments.propertyNames()).contains("water", "parks").doesNotContain("public", "${who}");
        assertThat(departments.get("tax").asString()).isEqualTo("Taxation");
    }

    @Test
    void allThatTemplatesPropertiesAndScriptsNameIsThereInBothLanguages() throws IOException {
        for (Locale language : List.of(Locale.ENGLISH, Locale.CHINA)) {
            JsonNode kit = kit(language);
            Set<String> named = new TreeSet<>(kit.get("templates").findValuesAsString("label"));
            kit.get("templates")
                    .forEach(template -> named.add(template.get("name").asString()));
            kit.get("properties")
                    .forEach(one -> named.add("property." + one.get("name").asString()));
            named.addAll(inScripts());
            named.add("unreadable");
            assertThat(kit.get("words").propertyNames()).containsAll(named);
            assertThat(kit.get("offers").propertyNames()).containsAll(kit.findValuesAsString("choices"));
        }
        assertThat(ownWords(Locale.CHINA)).isEqualTo(ownWords(Locale.ENGLISH));
    }

    private static List<String> inScripts() throws IOException {
        StringBuilder scripts = new StringBuilder();
        try (Stream<Path> files = Files.list(Path.of("src/main/frontend/process"))) {
            for (Path file : files.toList()) {
                scripts.append(Files.readString(file));
            }
        }
        return Pattern.compile("'(own\\.[\\w.-]+)'")
                .matcher(scripts)
                .results()
                .map(key -> key.group(1))
                .toList();
    }

    private static List<String> ownWords(Locale language) {
        return kit(language).get("words").propertyNames().stream()
                .filter(key -> !key.startsWith("library."))
                .toList();
    }

    private static JsonNode kit(Locale language) {
        return JsonMapper.shared().valueToTree(ProcessKit.of(FILES, Set.of("tax", "water"), language));
    }
}
