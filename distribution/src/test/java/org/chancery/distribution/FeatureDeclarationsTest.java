package org.chancery.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.chancery.docs.MainSources;
import org.chancery.engine.api.StartupException;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.PackManifest;
import org.chancery.engine.api.module.EngineModule;
import org.chancery.engine.api.module.EngineModules;
import org.chancery.engine.spi.scenario.ScenarioExtension;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateExtension;
import org.chancery.features.attestations.PresentationService;
import org.chancery.processes.ShippedPacks;
import org.junit.jupiter.api.Test;

/** Features and shipped packs declare the features that they need, so that any accepted list works (ADR 0064). */
class FeatureDeclarationsTest {

    private static final List<EngineModule> FEATURES = EngineModules.installedFeatures();
    private static final Pattern LOOKUP = Pattern.compile("\"lookup\": *\"(.*?)\"");

    @Test
    void unknownFeatureAndMissingRequirementAreRefused() {
        assertThatThrownBy(() -> EngineModules.select(List.of("registers", "votes")))
                .isInstanceOf(StartupException.class)
                .hasMessageContainingAll("'votes', which is not installed", "choose from access, accounts");
        assertThatThrownBy(() -> EngineModules.select(List.of("registers", "monitors")))
                .isInstanceOf(StartupException.class)
                .hasMessageContainingAll("monitors needs accounts, alerts.", "add that to chancery.features");
    }

    @Test
    void featuresRequireAllFeaturesWhoseCodeTheyUse() throws IOException {
        Set<EngineModule> checked = new HashSet<>();
        for (Path file : MainSources.files("java", ".java")) {
            for (EngineModule user : FEATURES) {
                if (file.toString().contains("/" + user.packageName().replace('.', '/') + "/")) {
                    String source = Files.readString(file);
                    assertThat(FEATURES)
                            .as("the features that %s uses", file.getFileName())
                            .filteredOn(used -> used != user && source.contains("import " + used.packageName() + "."))
                            .map(EngineModule::id)
                            .isSubsetOf(user.requiredFeatures());
                    checked.add(user);
                }
            }
        }
        assertThat(checked).containsAll(FEATURES);
    }

    @Test
    void shippedPacksNameAllFeaturesThatTheyUse() {
        Set<String> undeclared = new TreeSet<>();
        for (EngineModule feature : FEATURES) {
            Predicate<Map.Entry<String, String>> usesFeature = uses(feature);
            for (ModelFiles pack : ShippedPacks.available()) {
                PackManifest manifest = pack.manifest().orElseThrow();
                if (!manifest.modules().contains(feature.id())) {
                    pack.texts().entrySet().stream()
                            .filter(usesFeature)
                            .forEach(file -> undeclared.add(file.getKey() + " uses " + feature.id()));
                }
            }
        }
        assertThat(undeclared).isEmpty();
    }

    /** Tests whether a file is a declaration of the feature, or has one of its templates, lookups or sentences. */
    private static Predicate<Map.Entry<String, String>> uses(EngineModule feature) {
        List<TaskTemplate> templates = feature instanceof TemplateExtension own ? own.taskTemplates() : List.of();
        List<Pattern> sentences = feature instanceof ScenarioExtension own
                ? own.sentences().stream()
                        .flatMap(sentence -> sentence.wording().templates("en").stream())
                        .map(wording -> Pattern.compile(Pattern.quote(wording).replaceAll("<[^>]+>", "\\\\E.+\\\\Q")))
                        .toList()
                : List.of();
        return file -> switch (file.getKey().substring(file.getKey().lastIndexOf('.'))) {
            case ".bpmn" -> templates.stream().anyMatch(used -> file.getValue().contains("${" + used.name() + "}"));
            case ".form" ->
                LOOKUP.matcher(file.getValue())
                        .results()
                        .map(lookup ->
                                lookup.group(1).startsWith(PresentationService.LOOKUP) ? "attestations" : "registers")
                        .anyMatch(feature.id()::equals);
            case ModelFiles.SCENARIO ->
                file.getValue()
                        .lines()
                        .anyMatch(line -> sentences.stream()
                                .anyMatch(used -> used.matcher(line).matches()));
            default -> feature.declarationSuffixes().stream().anyMatch(file.getKey()::endsWith);
        };
    }
}
