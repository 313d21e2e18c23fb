package org.chancery.engine.model;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.chancery.engine.EngineException;
import org.w3c.dom.Element;

/**
 * A task, subprocess or event of a process. Gateways are excluded, because a join runs once per branch.
 *
 * @param kind the XML element name, e.g. {@code userTask}
 * @param target the target duration
 * @param template the template handler that it calls; empty if there is none or it is misconfigured
 */
public record ModelStep(String id, String name, String kind, Optional<Duration> target, Optional<Template> template) {

    /** Extension property of a step: an ISO 8601 duration in days, hours, minutes and seconds, e.g. {@code PT4H}. */
    static final String TARGET = "targetDuration";

    private static final Pattern KINDS = Pattern.compile("task|\\w+Task|subProcess|transaction|callActivity|\\w+Event");
    private static final Duration LONGEST = Duration.ofDays(3660);

    /** Returns the steps of a deployed process, in file order. */
    public static List<ModelStep> of(String bpmn, String processKey) {
        try {
            return Bpmn.children(ModelFile.read(processKey, bpmn.getBytes(StandardCharsets.UTF_8))
                            .root())
                    .filter(at -> Bpmn.is(at, "process") && processKey.equals(at.getAttribute("id")))
                    .flatMap(Bpmn::all)
                    .filter(ModelStep::isOne)
                    .map(at -> new ModelStep(
                            at.getAttribute("id"),
                            at.getAttribute("name"),
                            at.getLocalName(),
                            Bpmn.property(at, TARGET).flatMap(ModelStep::target),
                            TemplateRule.at(at)))
                    .toList();
        } catch (ModelFile.Unreadable e) {
            throw new EngineException.Failed("deployed model cannot be read: " + processKey, e);
        }
    }

    /** Returns whether this is an activity rather than an event. */
    public boolean work() {
        return !kind.endsWith("Event");
    }

    static boolean isOne(Element element) {
        return Bpmn.MODEL.equals(element.getNamespaceURI())
                && KINDS.matcher(element.getLocalName()).matches();
    }

    /** Parses a duration between one millisecond and ten years; empty if invalid. */
    static Optional<Duration> target(String value) {
        try {
            return Optional.of(Duration.parse(value))
                    .filter(target -> target.isPositive() && target.compareTo(LONGEST) <= 0 && target.toMillis() > 0);
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }
}
