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

/** A key names one process or decision of a deployment. The engine finds that out only while it deploys them. */
final class KeyRule implements Rule {

    @Override
    public Stream<Finding> check(Files files) {
        return Stream.of(
                        doubled(files.processes(), at -> Bpmn.is(at, "process") && Lint.isExecutable(at)),
                        doubled(files.decisions(), KeyRule::isDecision),
                        doubled(files.decisions(), KeyRule::isGraph))
                .flatMap(List::stream);
    }

    /** Within one file it is a doubled id, and told as that. */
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

    /** A file of several decisions is deployed under its own id as well. */
    private static boolean isGraph(Element at) {
        return Bpmn.children(at).filter(KeyRule::isDecision).count() > 1;
    }
}
