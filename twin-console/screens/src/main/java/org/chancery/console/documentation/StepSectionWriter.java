package org.chancery.console.documentation;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jsoup.nodes.Element;

/**
 * Writes the steps of a process: each step's type, performer, details and conditional successors.
 *
 * @param forms form sections, by the key that steps use
 * @param decisions decision sections, by the key that steps use
 */
record StepSectionWriter(
        NumberedBpmnModel model,
        ManualMessages messages,
        LegalBasisIndex legalBasis,
        Map<String, SectionRef> forms,
        Map<String, SectionRef> decisions) {

    /** A reference to a section of the document. */
    record SectionRef(String anchor, String title) {}

    void write(Element chapter, LenientBpmnElement process) {
        PrintableTable table = new PrintableTable(
                chapter,
                Stream.of("number", "step", "who", "how", "next")
                        .map(column -> messages.message("steps." + column))
                        .toList(),
                List.of(4, 25, 14, 27, 30));
        for (LenientBpmnElement step : model.steps(process)) {
            int number = model.number(step).orElseThrow();
            Element row = table.addRow(String.valueOf(number)).id("step-" + number);
            writeDescription(row.appendElement("td"), step);
            row.appendElement("td").text(performer(step));
            writeDetails(row.appendElement("td"), step);
            writeSuccessors(row.appendElement("td"), step);
        }
    }

    private void writeDescription(Element cell, LenientBpmnElement step) {
        cell.appendElement("p").addClass("name").text(messages.name(step));
        cell.appendElement("p").addClass("soft").text(kindLabel(step));
        cell.appendElement("p").addClass("lines").text(messages.description(step));
    }

    private String kindLabel(LenientBpmnElement step) {
        boolean joins =
                step.kind().endsWith("Gateway") && model.outgoingFlows(step).size() < 2;
        String kind = step.kind() + (joins ? ".join" : "");
        String label = messages.getOrDefault("documentation.kind." + kind, step.kind());
        return step.eventDefinition()
                .map(trigger -> messages.message(
                        "kind.with",
                        label,
                        messages.getOrDefault("documentation.kind." + trigger.kind(), trigger.kind())))
                .orElse(label);
    }

    private String performer(LenientBpmnElement step) {
        boolean application = step.kind().equals("startEvent") && !formKey(step).isEmpty();
        if (application || step.attribute("assignee").equals("${applicant}")) {
            return messages.message("who.applicant");
        }
        if (!step.property("party").isEmpty()) {
            return messages.message("who.party", step.property("party"));
        }
        if (!step.kind().equals("userTask") && !step.kind().equals("manualTask")) {
            return messages.message(step.attribute("type").equals("external") ? "who.worker" : "who.system");
        }
        String groups = Stream.of(step.attribute("candidateGroups").split(","))
                .map(String::strip)
                .filter(group -> !group.isEmpty())
                .map(group -> messages.getOrDefault("org." + group, group))
                .collect(Collectors.joining(messages.message("semicolon")));
        return groups.isEmpty() ? model.lane(step).map(messages::label).orElse(step.attribute("assignee")) : groups;
    }

    private void writeDetails(Element cell, LenientBpmnElement step) {
        addLink(cell, "how.form", formKey(step), forms);
        addLink(cell, "how.decision", step.attribute("decisionRef"), decisions);
        addDetail(cell, "how.calls", step.attribute("calledElement"));
        addDetail(cell, "how.topic", step.attribute("topic"));
        addDetail(cell, "how.purpose", step.property("purpose"));
        addDetail(cell, "how.promised", step.property("promised"));
        addDetail(cell, "how.statutory", step.property("statutory"));
        addDetail(
                cell,
                "how.status",
                messages.getOrDefault("status." + step.property("status"), step.property("status")));
        step.eventDefinition().stream()
                .flatMap(LenientBpmnElement::children)
                .filter(when -> when.kind().startsWith("time") || when.kind().equals("condition"))
                .forEach(when -> addDetail(
                        cell, "how." + (when.kind().equals("condition") ? "if" : "when"), formatTime(when.text())));
        step.child("multiInstanceLoopCharacteristics")
                .ifPresent(loop -> addDetail(
                        cell,
                        "how.each",
                        loop.child("loopCardinality")
                                .map(LenientBpmnElement::text)
                                .orElse(loop.attribute("collection"))));
        addDetail(cell, "how.target", formatTime(step.property("targetDuration")));
        addDetail(cell, "how.due", formatTime(step.attribute("dueDate")));
        addDetail(cell, "how.apart", references(step.property("separateFrom")));
        addDetail(
                cell, "how.law", String.join(messages.message("semicolon"), legalBasis.collect(step, reference(step))));
    }

    private static String formKey(LenientBpmnElement step) {
        return step.attribute("formRef").isEmpty() ? step.attribute("formKey") : step.attribute("formRef");
    }

    /** Formats a duration or a legal clock limit; anything else is printed as in the model. */
    private String formatTime(String text) {
        try {
            Duration time = Duration.parse(text);
            if (time.toSecondsPart() != 0 || time.toMillisPart() != 0) {
                return messages.message("time.seconds", time.getSeconds() + time.toMillisPart() / 1000.0);
            }
            return time.toMinutesPart() == 0
                    ? messages.message("time.hours", time.toHours())
                    : messages.message("time.minutes", time.toMinutes());
        } catch (DateTimeParseException notDuration) {
            String variable = text.replaceAll("^\\$\\{(\\w+)}$", "$1");
            return messages.getOrDefault(
                    "documentation.time." + variable, messages.serviceTexts().getOrDefault("field." + variable, text));
        }
    }

    private String references(String ids) {
        return Stream.of(ids.split("[,\\s]+"))
                .distinct()
                .flatMap(id -> model.find(id).stream())
                .map(this::reference)
                .collect(Collectors.joining(messages.message("semicolon")));
    }

    private void addLink(Element cell, String key, String targetKey, Map<String, SectionRef> sections) {
        Optional.ofNullable(sections.get(targetKey))
                .ifPresentOrElse(
                        section -> addLabelledLine(cell, key)
                                .appendElement("a")
                                .attr("href", "#" + section.anchor())
                                .text(section.title()),
                        () -> addDetail(cell, key, targetKey));
    }

    private void addDetail(Element cell, String key, String value) {
        if (!value.isEmpty()) {
            addLabelledLine(cell, key).appendText(value);
        }
    }

    private Element addLabelledLine(Element cell, String key) {
        Element line = cell.appendElement("p");
        line.appendElement("span").addClass("soft").text(messages.message(key));
        return line.appendText(" ");
    }

    private void writeSuccessors(Element cell, LenientBpmnElement step) {
        step.children("startEvent")
                .forEach(first -> addFlow(cell, messages.message("next.within"), Optional.of(first)));
        for (LenientBpmnElement flow : model.outgoingFlows(step)) {
            Optional<String> condition = flow.child("conditionExpression").map(LenientBpmnElement::text);
            String label = messages.label(flow);
            String when = flow.id().equals(step.attribute("default"))
                    ? messages.message("next.otherwise")
                    : label.isEmpty() ? "" : messages.message("next.if", label);
            Element line = addFlow(cell, when, model.find(flow.attribute("targetRef")));
            condition.ifPresent(
                    test -> line.appendText(" ").appendElement("code").text(messages.message("next.condition", test)));
        }
        model.boundaryEvents(step)
                .forEach(event -> addFlow(
                        cell,
                        messages.message(
                                event.attribute("cancelActivity").equals("false") ? "next.besides" : "next.instead"),
                        Optional.of(event)));
    }

    private Element addFlow(Element cell, String when, Optional<LenientBpmnElement> target) {
        Element line = cell.appendElement("p").text(when + " → ");
        target.filter(step -> model.number(step).isPresent())
                .ifPresentOrElse(
                        step -> line.appendElement("a")
                                .attr("href", "#step-" + model.number(step).orElseThrow())
                                .text(reference(step)),
                        () -> line.appendText(messages.message("next.nowhere")));
        return line;
    }

    /** Truncates the name, since a step may be referenced any number of times. */
    private String reference(LenientBpmnElement step) {
        return model.number(step).map(number -> number + ". ").orElse("")
                + ManualMessages.abbreviate(messages.name(step));
    }
}
