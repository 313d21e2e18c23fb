package org.chancery.engine.backtest;

import static org.chancery.engine.conformance.ModelDom.attribute;
import static org.chancery.engine.conformance.ModelDom.child;
import static org.chancery.engine.conformance.ModelDom.extension;
import static org.chancery.engine.conformance.ModelDom.extensions;
import static org.chancery.engine.conformance.ModelDom.text;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.chancery.engine.conformance.ModelExpression;
import org.chancery.engine.template.TaskTemplates;
import org.operaton.bpm.model.xml.instance.DomElement;

/**
 * The properties of an element or flow that a simulation needs besides the process structure.
 *
 * @param handler name of the handler it calls; empty if none
 * @param signature equal for two elements whose results are interchangeable
 * @param waits whether it waits for a user, worker or message
 * @param hasListeners whether handlers run as its listeners
 * @param external whether it is an external task
 * @param resultVariables the variables that its form, worker or message sets
 * @param timer {@code timeDate}, {@code timeDuration}, {@code timeCycle} or empty
 * @param watchedVariable the only variable whose changes trigger its condition; empty for all
 */
record ElementDetails(
        String handler,
        String signature,
        boolean waits,
        boolean hasListeners,
        boolean external,
        Set<String> resultVariables,
        Map<String, ModelExpression> inputs,
        Map<String, ModelExpression> outputs,
        String timer,
        String watchedVariable) {

    /** @param forms the variables that each form sets, by form key */
    static ElementDetails of(DomElement element, Map<String, Set<String>> forms) {
        DomElement event = element.getChildElements().stream()
                .filter(child -> child.getLocalName().endsWith("EventDefinition"))
                .findFirst()
                .orElse(element);
        Map<String, String> properties = new TreeMap<>();
        extensions(element, "property")
                .forEach(item -> properties.put(attribute(item, "name"), attribute(item, "value")));
        String handler = extension(event, "delegateExpression").replaceAll("[#${}\\s]", "");
        String topic = extension(event, "topic");
        List<String> listeners = Stream.concat(
                        extensions(element, "executionListener"), extensions(element, "taskListener"))
                .map(item -> attribute(item, "event") + attribute(item, "delegateExpression"))
                .toList();
        Set<String> resultVariables = new HashSet<>(forms.getOrDefault(extension(element, "formRef"), Set.of()));
        Stream.of(topic.isEmpty() ? "messageFields" : "workerResults")
                .filter(list -> handler.isEmpty() && properties.containsKey(list))
                .flatMap(list -> Stream.of(properties.get(list).split("[,\\s]+")))
                .forEach(resultVariables::add);
        String signature = String.join(
                " ",
                element.getLocalName(),
                event.getLocalName(),
                handler,
                topic,
                attribute(event, "messageRef") + attribute(event, "signalRef") + attribute(event, "errorRef"),
                listeners.toString());
        return new ElementDetails(
                handler,
                signature,
                !topic.isEmpty()
                        || TaskTemplates.findWaiting(handler).isPresent()
                        || Set.of("userTask", "receiveTask").contains(element.getLocalName()),
                !listeners.isEmpty(),
                !topic.isEmpty(),
                resultVariables,
                mappings(element, "inputParameter"),
                mappings(element, "outputParameter"),
                Stream.of("timeDate", "timeDuration", "timeCycle")
                        .filter(kind -> child(event, kind).isPresent())
                        .findFirst()
                        .orElse(""),
                extension(event, "variableName"));
    }

    private static Map<String, ModelExpression> mappings(DomElement element, String side) {
        Map<String, ModelExpression> mappings = new LinkedHashMap<>();
        extensions(element, side).forEach(parameter -> {
            Optional<DomElement> inner = parameter.getChildElements().stream().findFirst();
            // lists and maps are treated as an unsupported language
            String language = inner.map(
                            item -> item.getLocalName().equals("script") ? attribute(item, "scriptFormat") : "list")
                    .orElse("");
            mappings.put(attribute(parameter, "name"), new ModelExpression(text(parameter), language));
        });
        return mappings;
    }

    /** Returns whether it calls a Java handler, whose behaviour is known only from recorded cases. */
    boolean hasJavaHandler() {
        return !handler.isEmpty()
                && !handler.equals("sendMessage")
                && TaskTemplates.find(handler).isEmpty();
    }
}
