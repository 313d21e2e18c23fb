package org.chancery.engine.model;

import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.model.PackManifest;

/** Checks that a pack's manifest is valid, and that its dependencies are present. */
record ManifestRule(String text) implements ModelRule {

    @Override
    public Stream<Finding> check(ParsedDeployment files) {
        Optional<PackManifest> parsed = PackManifest.parse(text);
        if (parsed.isEmpty()) {
            return Stream.of(finding("pack.manifest", ""));
        }
        PackManifest manifest = parsed.get();
        Predicate<String> isForeign = key -> files.findProcess(key).isEmpty();
        return Stream.of(
                        Stream.of(manifest.process()).filter(isForeign).map(key -> finding("pack.process", key)),
                        manifest.missingModules().stream().map(id -> finding("pack.module", id)),
                        manifest.services().stream()
                                .filter(isForeign.and(files.isDeployed().negate()))
                                .map(key -> finding("pack.service", key)))
                .flatMap(Function.identity());
    }

    private static Finding finding(String code, String name) {
        return new Finding(PackManifest.FILE, name, code, Map.of("name", name));
    }
}
