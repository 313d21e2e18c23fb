package org.chancery.engine.model;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.EngineException.ModelRefused.Finding;

/**
 * Requires inbox columns to be non-personal, shared fields, because every department with a task in the case sees them.
 */
final class InboxColumnRule implements Rule {

    @Override
    public Stream<Finding> check(Files files) {
        return files.processes().stream()
                .flatMap(file -> Bpmn.children(file.root())
                        .filter(at -> Bpmn.is(at, "process"))
                        .filter(at ->
                                Bpmn.property(at, ProcessFile.INBOX_COLUMNS).isPresent())
                        .flatMap(process -> unfit(files, ProcessFile.of(file, process.getAttribute("id")))
                                .map(key -> Rule.finding(file, process, "model.inbox-column", Map.of("name", key)))));
    }

    private static Stream<String> unfit(Files files, ProcessFile process) {
        return process.inboxColumns().stream()
                .filter(key -> process.column(
                                key, form -> Optional.ofNullable(files.forms().get(form)))
                        .isEmpty());
    }
}
