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
 * A task, subprocess or event of a process. Gateways are none: one that joins is run once for each branch.
 *
 * @param kind the name of its element, e.g. {@code userTask}
 * @param target how long it should take at most
 * @param template the work of a template that it calls; empty also if that is set up wrongly
 */
public record ModelStep(String id, String name, String kind, Optional<Duration> target, Optional<Template> template) {

    /** Extension property of a step: days, hours, minutes and seconds as ISO 8601 writes them, e.g. {@code PT4H}. */
    static final String TARGET = "targetDuration";

    private static final Pattern KINDS = Pattern.compile("task|\\w+Task|subProcess|transaction|callActivity|\\w+Event");
    private static final Duration LONGEST = Duration.ofDays(3660);

    /** Those of a deployed process, in the order of its file. */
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

    /** Whether it is no event. */
    public boolean work() {
        return !kind.endsWith("Event");
    }

    static boolean isOne(Element element) {
        return Bpmn.MODEL.equals(element.getNamespaceURI())
                && KINDS.matcher(element.getLocalName()).matches();
    }

    /** From a millisecond to ten years; empty if it is no such duration. */
    static Optional<Duration> target(String value) {
        try {
            return Optional.of(Duration.parse(value))
                    .filter(target -> target.isPositive() && target.compareTo(LONGEST) <= 0 && target.toMillis() > 0);
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }
}
