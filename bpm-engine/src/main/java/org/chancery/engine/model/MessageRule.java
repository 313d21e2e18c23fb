package org.chancery.engine.model;

import java.util.Map;
import java.util.stream.Stream;
import org.chancery.engine.EngineException.ModelRefused.Finding;

/** Requires every element that sends to another case to specify the message and the recipient. */
final class MessageRule implements Rule {

    @Override
    public Stream<Finding> check(Files files) {
        return files.processes().stream()
                .flatMap(file -> Bpmn.all(file.root())
                        .filter(Messaging::calls)
                        .filter(at -> Messaging.sending(file, at)
                                .filter(sending -> !files.personal().contains(sending.recipient()))
                                .isEmpty())
                        .map(at -> Rule.finding(file, Messaging.holder(at), "model.message", Map.of())));
    }
}
