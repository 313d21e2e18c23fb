package org.chancery.engine.model;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.engine.model.graph.BpmnDom;
import org.chancery.engine.model.graph.BpmnNode;
import org.chancery.engine.template.TemplateTask;
import org.w3c.dom.Element;

/**
 * An immutable copy of a {@link BpmnNode}, which threads can share.
 *
 * @param tag the XML element name, e.g. {@code userTask}
 * @param parent the id of the enclosing process or subprocess
 * @param reference the host of a boundary event or the name of a link; otherwise empty
 * @param multiInstance whether it is a multi-instance activity
 * @param target the target duration
 * @param template the template handler that it calls; empty if there is none or it is misconfigured
 * @param lasting whether it may have an effect that outlasts the case, after which the applicant cannot withdraw
 * @param optional whether it is a task that the case offers, but does not wait for
 */
public record ModelStep(
        String id,
        String name,
        String tag,
        Kind kind,
        String parent,
        String reference,
        boolean multiInstance,
        Optional<Duration> target,
        Optional<TemplateTask> template,
        boolean lasting,
        boolean optional) {

    /** Extension property of a step: an ISO 8601 duration in days, hours, minutes and seconds, e.g. {@code PT4H}. */
    static final String TARGET = "targetDuration";

    /** Extension property of a user task, see {@link #optional}. */
    static final String OPTIONAL = "optionalTask";

    private static final Pattern KINDS = Pattern.compile("task|\\w+Task|subProcess|transaction|callActivity|\\w+Event");
    private static final Duration MAX_TARGET = Duration.ofDays(3660);

    /** Classifies a step for the purpose of skipping it. */
    public enum Kind {
        START,
        END,
        BOUNDARY,
        /** A user task, or an external task that is subject to the four-eyes principle. */
        TASK,
        CALL,
        TIMER,
        /** An automated task or a wait for a message. */
        WORK,
        RULE,
        /** A gateway that does not synchronise. */
        CHOICE,
        /** A gateway that waits for its incoming branches. */
        PARALLEL,
        SUBPROCESS,
        LINK
    }

    /**
     * @param separated whether the step is subject to separation of duties
     * @return empty for a kind of node that the engine cannot run
     */
    static Optional<ModelStep> of(BpmnNode node, boolean separated) {
        Optional<TemplateTask> template = TemplateRule.tryParse(node.element());
        return classify(node)
                .map(kind -> new ModelStep(
                        node.element().getAttribute("id"),
                        node.element().getAttribute("name"),
                        node.kind(),
                        separated ? Kind.TASK : kind,
                        node.scope().element().getAttribute("id"),
                        node.linkName().orElse(node.attribute("attachedToRef")),
                        node.isMultiInstance(),
                        BpmnDom.property(node.element(), TARGET).flatMap(ModelStep::parseTarget),
                        template,
                        template.map(TemplateTask::hasLastingEffect).orElseGet(() -> actsOutsideCase(node)),
                        BpmnDom.property(node.element(), OPTIONAL)
                                .filter("true"::equals)
                                .isPresent()));
    }

    /** Returns whether the node broadcasts a signal, or calls a worker or handler, whose effects are unknown. */
    private static boolean actsOutsideCase(BpmnNode node) {
        return node.isThrowing() && node.hasTrigger("signal")
                || Stream.of(
                                Stream.of(node.element()),
                                node.definitions().stream(),
                                BpmnDom.extensions(node.element(), "executionListener"))
                        .flatMap(elements -> elements)
                        .anyMatch(element -> BpmnDom.extension(element, "topic").isPresent()
                                || BpmnDom.extension(element, "delegateExpression")
                                        .isPresent());
    }

    private static Optional<Kind> classify(BpmnNode node) {
        return Optional.ofNullable(
                switch (node.kind()) {
                    case "startEvent" -> Kind.START;
                    case "endEvent" -> Kind.END;
                    case "boundaryEvent" -> Kind.BOUNDARY;
                    case "userTask" -> Kind.TASK;
                    case "callActivity" -> Kind.CALL;
                    case "businessRuleTask" -> Kind.RULE;
                    case "task", "serviceTask", "sendTask", "receiveTask", "scriptTask", "manualTask" -> Kind.WORK;
                    case "exclusiveGateway", "eventBasedGateway" -> Kind.CHOICE;
                    case "parallelGateway", "inclusiveGateway" -> Kind.PARALLEL;
                    case "subProcess", "transaction" -> Kind.SUBPROCESS;
                    case "intermediateCatchEvent", "intermediateThrowEvent" -> classifyEvent(node);
                    default -> null;
                });
    }

    /** A conditional event may wait for a decision elsewhere in the case, so it is treated like a rule task. */
    private static Kind classifyEvent(BpmnNode node) {
        if (node.hasTrigger("timer")) {
            return Kind.TIMER;
        }
        if (node.hasTrigger("conditional")) {
            return Kind.RULE;
        }
        return node.hasTrigger("link") ? Kind.LINK : Kind.WORK;
    }

    /** Returns whether this is an activity rather than an event or gateway. */
    public boolean isActivity() {
        return !tag.endsWith("Event") && !tag.endsWith("Gateway");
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
