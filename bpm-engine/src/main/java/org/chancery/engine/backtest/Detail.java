package org.chancery.engine.backtest;

import static org.chancery.engine.conformance.Dom.attribute;
import static org.chancery.engine.conformance.Dom.child;
import static org.chancery.engine.conformance.Dom.extension;
import static org.chancery.engine.conformance.Dom.extensions;
import static org.chancery.engine.conformance.Dom.text;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.chancery.engine.conformance.Expression;
import org.chancery.engine.model.Template;
import org.operaton.bpm.model.xml.instance.DomElement;

/**
 * The properties of an element or flow that a simulation needs besides the process structure.
 *
 * @param work name of the handler it calls; empty if none
 * @param question equal for two elements whose results are interchangeable
 * @param asks whether it waits for a user, worker or message
 * @param listens whether handlers run as its listeners
 * @param external whether it is an external task
 * @param answers the variables that its form, worker or message sets
 * @param timer {@code timeDate}, {@code timeDuration}, {@code timeCycle} or empty
 * @param watched the only variable whose changes trigger its condition; empty for all
 */
record Detail(
        String work,
        String question,
        boolean asks,
        boolean listens,
        boolean external,
        Set<String> answers,
        Map<String, Expression> inputs,
        Map<String, Expression> outputs,
        String timer,
        String watched) {

    /** @param forms the variables that each form sets, by form key */
    static Detail of(DomElement at, Map<String, Set<String>> forms) {
        DomElement event = at.getChildElements().stream()
                .filter(child -> child.getLocalName().endsWith("EventDefinition"))
                .findFirst()
                .orElse(at);
        Map<String, String> properties = new TreeMap<>();
        extensions(at, "property").forEach(one -> properties.put(attribute(one, "name"), attribute(one, "value")));
        String work = extension(event, "delegateExpression").replaceAll("[#${}\\s]", "");
        String topic = extension(event, "topic");
        List<String> listeners = Stream.concat(extensions(at, "executionListener"), extensions(at, "taskListener"))
                .map(one -> attribute(one, "event") + attribute(one, "delegateExpression"))
                .toList();
        Set<String> answers = new HashSet<>(forms.getOrDefault(extension(at, "formRef"), Set.of()));
        Stream.of(topic.isEmpty() ? "messageFields" : "workerResults")
                .filter(list -> work.isEmpty() && properties.containsKey(list))
                .flatMap(list -> Stream.of(properties.get(list).split("[,\\s]+")))
                .forEach(answers::add);
        String question = String.join(
                " ",
                at.getLocalName(),
                event.getLocalName(),
                work,
                topic,
                attribute(event, "messageRef") + attribute(event, "signalRef") + attribute(event, "errorRef"),
                listeners.toString());
        return new Detail(
                work,
                question,
                !topic.isEmpty() || Set.of("userTask", "receiveTask").contains(at.getLocalName()),
                !listeners.isEmpty(),
                !topic.isEmpty(),
                answers,
                mappings(at, "inputParameter"),
                mappings(at, "outputParameter"),
                Stream.of("timeDate", "timeDuration", "timeCycle")
                        .filter(kind -> child(event, kind).isPresent())
                        .findFirst()
                        .orElse(""),
                extension(event, "variableName"));
    }

    private static Map<String, Expression> mappings(DomElement at, String side) {
        Map<String, Expression> mappings = new LinkedHashMap<>();
        extensions(at, side).forEach(parameter -> {
            Optional<DomElement> inner = parameter.getChildElements().stream().findFirst();
            // lists and maps are treated as an unsupported language
            String language = inner.map(
                            one -> one.getLocalName().equals("script") ? attribute(one, "scriptFormat") : "list")
                    .orElse("");
            mappings.put(attribute(parameter, "name"), new Expression(text(parameter), language));
        });
        return mappings;
    }

    /** Returns whether it calls a Java handler, whose behaviour is known only from recorded cases. */
    boolean programmed() {
        return !work.isEmpty() && !work.equals("sendMessage") && !Template.WORKS.contains(work);
    }
}
