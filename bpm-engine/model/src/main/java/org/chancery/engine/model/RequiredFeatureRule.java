package org.chancery.engine.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.PackManifest;
import org.chancery.engine.api.module.EngineModule;
import org.chancery.engine.api.module.EngineModules;
import org.chancery.engine.model.graph.BpmnDom;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateExtension;

/**
 * Finds the installed features that a pack needs and that are not enabled: those that its manifest names, and those
 * whose declarations or task templates it uses.
 *
 * @param resources the content by file name
 */
record RequiredFeatureRule(Map<String, byte[]> resources) implements ModelRule {

    @Override
    public Stream<Finding> check(ParsedDeployment files) {
        return EngineModules.installedFeatures().stream()
                .filter(feature -> !EngineModules.isEnabled(feature.id()))
                .flatMap(feature -> findUse(feature, files).stream()
                        .map(file -> new Finding(file, feature.id(), "pack.module", Map.of("name", feature.id()))));
    }

    /** Returns a file that names or uses the feature. */
    private Optional<String> findUse(EngineModule feature, ParsedDeployment files) {
        if (ModelFiles.read(resources).manifest().stream()
                .anyMatch(manifest -> manifest.modules().contains(feature.id()))) {
            return Optional.of(PackManifest.FILE);
        }
        List<String> templates = feature instanceof TemplateExtension extension
                ? extension.taskTemplates().stream().map(TaskTemplate::name).toList()
                : List.of();
        return Stream.concat(
                        resources.keySet().stream()
                                .filter(name ->
                                        feature.declarationSuffixes().stream().anyMatch(name::endsWith)),
                        files.executableProcesses()
                                .filter(process -> BpmnDom.walk(process.scope().element())
                                        .flatMap(element -> TemplateRule.calledHandler(element).stream())
                                        .anyMatch(templates::contains))
                                .map(process -> process.file().name()))
                .findFirst();
    }
}
