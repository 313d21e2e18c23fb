package org.chancery.engine.model;

import static org.chancery.engine.model.Rule.finding;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.chancery.engine.model.standard.Lint;
import org.w3c.dom.Element;

/** Requires process and decision keys to be unique in a deployment. The engine detects this only while deploying. */
final class KeyRule implements Rule {

    @Override
    public Stream<Finding> check(Files files) {
        return Stream.of(
                        doubled(files.processes(), at -> Bpmn.is(at, "process") && Lint.isExecutable(at)),
                        doubled(files.decisions(), KeyRule::isDecision),
                        doubled(files.decisions(), KeyRule::isGraph))
                .flatMap(List::stream);
    }

    /** Finds duplicates across files. Within one file, they are reported as duplicate ids. */
    private static List<Finding> doubled(List<ModelFile> files, Predicate<Element> keyed) {
        Map<String, String> holders = new HashMap<>();
        List<Finding> findings = new ArrayList<>();
        for (ModelFile file : files) {
            Stream.concat(Stream.of(file.root()), Bpmn.children(file.root()))
                    .filter(keyed)
                    .forEach(at -> {
                        String key = at.getAttribute("id");
                        String first = holders.computeIfAbsent(key, any -> file.name());
                        if (!first.equals(file.name())) {
                            findings.add(finding(file, at, "model.key-twice", Map.of("key", key, "file", first)));
                        }
                    });
        }
        return findings;
    }

    private static boolean isDecision(Element at) {
        return "decision".equals(at.getLocalName());
    }

    /** A file with several decisions is also deployed under its own id. */
    private static boolean isGraph(Element at) {
        return Bpmn.children(at).filter(KeyRule::isDecision).count() > 1;
    }
}
