package org.chancery.engine.model;

import java.util.Map;
import java.util.stream.Stream;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.chancery.engine.form.FormField;
import org.chancery.engine.model.graph.BpmnDom;

/** Requires the jurisdiction field to be a public field of the start form, because a case's shard is public. */
final class JurisdictionRule implements ModelRule {

    @Override
    public Stream<Finding> check(ParsedDeployment files) {
        return files.processes().stream()
                .flatMap(file -> BpmnDom.children(file.root(), "process")
                        .flatMap(process -> BpmnDom.property(process, ProcessMetadata.JURISDICTION).stream()
                                .filter(key -> !isValidRoutingField(
                                        files, ProcessMetadata.of(file, process.getAttribute("id")), key))
                                .map(key ->
                                        ModelRule.finding(file, process, "model.jurisdiction", Map.of("name", key)))));
    }

    private static boolean isValidRoutingField(ParsedDeployment files, ProcessMetadata process, String key) {
        return process.startForm()
                .map(files.forms()::get)
                .flatMap(form -> form.field(key))
                .filter(field -> field.kind() == FormField.Kind.TEXT || field.kind() == FormField.Kind.CHOICE)
                .filter(field -> !field.personal() && !field.readOnly())
                .isPresent();
    }
}
