package org.chancery.engine.model;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.chancery.engine.EngineException;
import org.chancery.engine.model.dom.BpmnDom;
import org.w3c.dom.Element;

/**
 * A task, subprocess or event of a process. Gateways are excluded, because a join runs once per branch.
 *
 * @param kind the XML element name, e.g. {@code userTask}
 * @param target the target duration
 * @param template the template handler that it calls; empty if there is none or it is misconfigured
 */
public record ModelStep(
        String id, String name, String kind, Optional<Duration> target, Optional<TemplateHandler> template) {

    /** Extension property of a step: an ISO 8601 duration in days, hours, minutes and seconds, e.g. {@code PT4H}. */
    static final String TARGET = "targetDuration";

    private static final Pattern KINDS = Pattern.compile("task|\\w+Task|subProcess|transaction|callActivity|\\w+Event");
    private static final Duration MAX_TARGET = Duration.ofDays(3660);

    /** Returns the steps of a deployed process, in file order. */
    public static List<ModelStep> of(String bpmn, String processKey) {
        try {
            return BpmnDom.children(ModelFile.read(processKey, bpmn.getBytes(StandardCharsets.UTF_8))
                            .root())
                    .filter(element -> BpmnDom.is(element, "process") && processKey.equals(element.getAttribute("id")))
                    .flatMap(BpmnDom::walk)
                    .filter(ModelStep::isStep)
                    .map(element -> new ModelStep(
                            element.getAttribute("id"),
                            element.getAttribute("name"),
                            element.getLocalName(),
                            BpmnDom.property(element, TARGET).flatMap(ModelStep::parseTarget),
                            TemplateRule.tryParse(element)))
                    .toList();
        } catch (ModelFile.UnreadableModelException e) {
            throw new EngineException.Failed("deployed model cannot be read: " + processKey, e);
        }
    }

    /** Returns whether this is an activity rather than an event. */
    public boolean isActivity() {
        return !kind.endsWith("Event");
    }

    static boolean isStep(Element element) {
        return BpmnDom.MODEL.equals(element.getNamespaceURI())
                && KINDS.matcher(element.getLocalName()).matches();
    }

    /** Parses a duration between one millisecond and ten years; empty if invalid. */
    static Optional<Duration> parseTarget(String value) {
        try {
            return Optional.of(Duration.parse(value))
                    .filter(target ->
                            target.isPositive() && target.compareTo(MAX_TARGET) <= 0 && target.toMillis() > 0);
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }
}
