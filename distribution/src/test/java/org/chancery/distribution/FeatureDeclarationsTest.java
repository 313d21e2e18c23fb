package org.chancery.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.chancery.docs.MainSources;
import org.chancery.engine.EngineModule;
import org.chancery.engine.EngineModules;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.PackManifest;
import org.chancery.engine.StartupException;
import org.chancery.engine.form.LookupExtension;
import org.chancery.engine.scenario.ScenarioExtension;
import org.chancery.engine.template.TemplateExtension;
import org.chancery.processes.ShippedPacks;
import org.junit.jupiter.api.Test;

/** Features and shipped packs declare the features that they need, so that any accepted list works (ADR 0064). */
class FeatureDeclarationsTest {

    private static final List<EngineModule> FEATURES = EngineModules.installedFeatures();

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
        Set<String> undeclared = new TreeSet<>();
        for (Path file : MainSources.files("java", ".java")) {
            for (EngineModule user : FEATURES) {
                if (file.toString().contains("/" + user.packageName().replace('.', '/') + "/")) {
                    String source = Files.readString(file);
                    FEATURES.stream()
                            .filter(used -> used != user && !user.requiredFeatures().contains(used.id()))
                            .filter(used -> source.contains("import " + used.packageName() + "."))
                            .forEach(used -> undeclared.add(user.id() + " uses " + used.id()));
                }
            }
        }
        assertThat(undeclared).isEmpty();
    }

    @Test
    void shippedPacksNameAllFeaturesThatTheyUse() {
        Set<String> undeclared = new TreeSet<>();
        for (EngineModule feature : FEATURES) {
            Pattern use = usePattern(feature);
            for (ModelFiles pack : ShippedPacks.available()) {
                PackManifest manifest = pack.manifest().orElseThrow();
                if (!manifest.modules().contains(feature.id())) {
                    pack.texts().forEach((name, text) -> use.matcher(name + "\n" + text)
                            .results()
                            .filter(found -> !name.equals(ModelFiles.README))
                            .limit(1)
                            .forEach(found -> undeclared.add(
                                    manifest.process() + " uses " + feature.id() + " in " + name + ": " + found.group())));
                }
            }
        }
        assertThat(undeclared).isEmpty();
    }

    /** Matches a file's name and text if it is a declaration, or has a template, lookup or sentence of the feature. */
    private static Pattern usePattern(EngineModule feature) {
        List<String> uses = new ArrayList<>(List.of("(?!)"));
        feature.declarationSuffixes().forEach(suffix -> uses.add(".*" + Pattern.quote(suffix) + "$"));
        if (feature instanceof TemplateExtension templates) {
            templates.taskTemplates().forEach(template -> uses.add(".*\\$\\{" + template.name() + "}"));
        }
        if (feature instanceof LookupExtension) {
            uses.add(" *\"lookup\":");
        }
        if (feature instanceof ScenarioExtension scenarios) {
            scenarios.sentences().stream()
                    .flatMap(sentence -> sentence.wording().templates("en").stream())
                    .forEach(wording -> uses.add(Pattern.quote(wording).replaceAll("<[^>]+>", "\\\\E.+\\\\Q") + "$"));
        }
        return Pattern.compile("(?m)^(?:" + String.join("|", uses) + ")");
    }
}
