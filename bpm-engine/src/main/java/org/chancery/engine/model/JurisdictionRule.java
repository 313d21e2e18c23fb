package org.chancery.engine.model;

import java.util.Map;
import java.util.stream.Stream;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.chancery.engine.form.FormField;

/** Requires the jurisdiction field to be a public field of the start form, because a case's shard is public. */
final class JurisdictionRule implements Rule {

    @Override
    public Stream<Finding> check(Files files) {
        return files.processes().stream()
                .flatMap(file -> Bpmn.children(file.root())
                        .filter(at -> Bpmn.is(at, "process"))
                        .flatMap(process -> Bpmn.property(process, ProcessFile.JURISDICTION).stream()
                                .filter(key -> !decides(files, ProcessFile.of(file, process.getAttribute("id")), key))
                                .map(key -> Rule.finding(file, process, "model.jurisdiction", Map.of("name", key)))));
    }

    private static boolean decides(Files files, ProcessFile process, String key) {
        return process.startForm()
                .map(files.forms()::get)
                .flatMap(form -> form.field(key))
                .filter(field -> field.kind() == FormField.Kind.TEXT || field.kind() == FormField.Kind.CHOICE)
                .filter(field -> !field.personal() && !field.readOnly())
                .isPresent();
    }
}
