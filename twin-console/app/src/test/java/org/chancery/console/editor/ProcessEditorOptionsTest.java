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
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.template.TaskTemplates;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class ProcessEditorOptionsTest {

    private static final ModelFiles EMPTY = ModelFiles.of(Map.of());
    private static final ModelFiles FILES = ModelFiles.of(DraftFileTemplate.FORM.createFiles("asks", EMPTY))
            .with(DraftFileTemplate.DECISION.createFiles("decides", EMPTY))
            .with(Map.of("broken.dmn", "<!DOCTYPE a><a", "broken.form", "{"))
            .with(Map.of("p.bpmn", "<userTask c:candidateGroups='parks'/><userTask c:candidateGroups='${who}'/>"));

    @Test
    void declarationsAreOfferedEvenIfOtherFilesAreBroken() {
        JsonNode offers = options(Locale.ENGLISH).get("offers");
        assertThat(offers.get("forms").propertyNames()).containsExactly("asks");
        assertThat(offers.get("decisions").propertyNames()).containsExactly("decides");
    }

    @Test
    void departmentsThatHaveAccountsOrTasksAreOfferedThoughTheyHaveNoName() {
        JsonNode departments = options(Locale.ENGLISH).at("/offers/departments");
        assertThat(departments.propertyNames()).contains("water", "parks").doesNotContain("public", "${who}");
        assertThat(departments.get("tax").asString()).isEqualTo("Taxation · tax");
        assertThat(departments.get("water").asString()).isEqualTo("water");
    }

    @Test
    void allThatTemplatesPropertiesAndScriptsNameIsThereInBothLanguages() throws IOException {
        for (Locale language : List.of(Locale.ENGLISH, Locale.CHINA)) {
            JsonNode options = options(language);
            Set<String> named = new TreeSet<>(options.get("templates").findValuesAsString("label"));
            options.get("templates")
                    .forEach(template -> named.add(template.get("name").asString()));
            options.get("properties")
                    .forEach(one -> named.add("property." + one.get("name").asString()));
            named.addAll(keysInScripts());
            named.add("unreadable");
            assertThat(options.get("words").propertyNames()).containsAll(named);
            assertThat(options.get("offers").propertyNames()).containsAll(options.findValuesAsString("choices"));
        }
        assertThat(ownMessageKeys(Locale.CHINA)).isEqualTo(ownMessageKeys(Locale.ENGLISH));
    }

    private static List<String> keysInScripts() throws IOException {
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

    private static List<String> ownMessageKeys(Locale language) {
        return options(language).get("words").propertyNames().stream()
                .filter(key -> !key.startsWith("library."))
                .toList();
    }

    private static JsonNode options(Locale language) {
        return JsonMapper.shared()
                .valueToTree(ProcessEditorOptions.of(
                        FILES,
                        Set.of("tax", "water"),
                        TaskTemplates.all().stream()
                                .map(TaskTemplate::descriptor)
                                .toList(),
                        language));
    }
}
