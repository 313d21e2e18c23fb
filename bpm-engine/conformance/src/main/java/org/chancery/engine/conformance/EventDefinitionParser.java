package org.chancery.engine.conformance;

import static org.chancery.engine.conformance.ModelDom.attribute;
import static org.chancery.engine.conformance.ModelDom.child;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.conformance.ProcessNode.Event;
import org.chancery.engine.conformance.ProcessNode.Kind;
import org.chancery.engine.conformance.ProcessNode.Trigger;
import org.operaton.bpm.model.xml.instance.DomElement;

/** Parses the definition of what an event catches or throws. */
final class EventDefinitionParser {

    private static final Map<String, Trigger> TRIGGERS = Map.of(
            "timerEventDefinition", Trigger.TIMER,
            "messageEventDefinition", Trigger.MESSAGE,
            "signalEventDefinition", Trigger.SIGNAL,
            "conditionalEventDefinition", Trigger.CONDITION,
            "errorEventDefinition", Trigger.ERROR,
            "escalationEventDefinition", Trigger.ESCALATION,
            "compensateEventDefinition", Trigger.COMPENSATION,
            "cancelEventDefinition", Trigger.CANCEL,
            "terminateEventDefinition", Trigger.TERMINATE,
            "linkEventDefinition", Trigger.LINK);

    private EventDefinitionParser() {}

    static Event parse(DomElement element, Kind kind) {
        if (!kind.equals(Kind.START)
                && !kind.equals(Kind.END)
                && !kind.equals(Kind.CATCH)
                && !kind.equals(Kind.THROW)
                && !kind.equals(Kind.BOUNDARY)) {
            return Event.NONE;
        }
        boolean interrupting = !attribute(element, kind == Kind.START ? "isInterrupting" : "cancelActivity")
                .equals("false");
        return element.getChildElements().stream()
                .filter(child -> TRIGGERS.containsKey(child.getLocalName()))
                .findFirst()
                .map(definition -> parse(definition, interrupting))
                .orElseGet(() -> new Event(Trigger.NONE, "", Optional.empty(), interrupting));
    }

    private static Event parse(DomElement definition, boolean interrupting) {
        Trigger trigger = TRIGGERS.get(definition.getLocalName());
        String detail = switch (trigger) {
            case TIMER ->
                Stream.of("timeDate", "timeDuration", "timeCycle")
                        .flatMap(name -> child(definition, name).stream())
                        .map(ModelDom::text)
                        .findFirst()
                        .orElse("");
            case LINK -> attribute(definition, "name");
            case COMPENSATION -> attribute(definition, "activityRef");
            default -> "";
        };
        Optional<ModelExpression> condition = trigger == Trigger.CONDITION
                ? child(definition, "condition").map(ModelDom::expression)
                : Optional.empty();
        return new Event(trigger, detail, condition, interrupting);
    }
}
