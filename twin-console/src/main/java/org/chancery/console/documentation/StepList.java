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
record StepList(Model model, Words words, Laws laws, Map<String, Place> forms, Map<String, Place> decisions) {

    /** A reference to a section of the document. */
    record Place(String anchor, String title) {}

    void write(Element chapter, Part process) {
        Table table = new Table(
                chapter,
                Stream.of("number", "step", "who", "how", "next")
                        .map(column -> words.say("steps." + column))
                        .toList(),
                List.of(4, 25, 14, 27, 30));
        for (Part step : model.steps(process)) {
            int number = model.number(step).orElseThrow();
            Element row = table.row(String.valueOf(number)).id("step-" + number);
            what(row.appendElement("td"), step);
            row.appendElement("td").text(who(step));
            how(row.appendElement("td"), step);
            next(row.appendElement("td"), step);
        }
    }

    private void what(Element cell, Part step) {
        cell.appendElement("p").addClass("name").text(words.name(step));
        cell.appendElement("p").addClass("soft").text(kind(step));
        cell.appendElement("p").addClass("lines").text(words.description(step));
    }

    private String kind(Part step) {
        boolean joins = step.kind().endsWith("Gateway") && model.flowsFrom(step).size() < 2;
        String kind = step.kind() + (joins ? ".join" : "");
        String said = words.find("documentation.kind." + kind, step.kind());
        return step.trigger()
                .map(trigger -> words.say(
                        "kind.with", said, words.find("documentation.kind." + trigger.kind(), trigger.kind())))
                .orElse(said);
    }

    private String who(Part step) {
        boolean filing = step.kind().equals("startEvent") && !form(step).isEmpty();
        if (filing || step.get("assignee").equals("${applicant}")) {
            return words.say("who.applicant");
        }
        if (!step.kind().equals("userTask") && !step.kind().equals("manualTask")) {
            return words.say(step.get("type").equals("external") ? "who.worker" : "who.system");
        }
        String groups = Stream.of(step.get("candidateGroups").split(","))
                .map(String::strip)
                .filter(group -> !group.isEmpty())
                .map(group -> words.find("org." + group, group))
                .collect(Collectors.joining(words.say("semicolon")));
        return groups.isEmpty() ? model.lane(step).map(words::label).orElse(step.get("assignee")) : groups;
    }

    private void how(Element cell, Part step) {
        refer(cell, "how.form", form(step), forms);
        refer(cell, "how.decision", step.get("decisionRef"), decisions);
        fact(cell, "how.calls", step.get("calledElement"));
        fact(cell, "how.topic", step.get("topic"));
        fact(cell, "how.purpose", step.property("purpose"));
        fact(cell, "how.promised", step.property("promised"));
        fact(cell, "how.statutory", step.property("statutory"));
        fact(cell, "how.status", words.find("status." + step.property("status"), step.property("status")));
        step.trigger().stream()
                .flatMap(Part::children)
                .filter(when -> when.kind().startsWith("time") || when.kind().equals("condition"))
                .forEach(when ->
                        fact(cell, "how." + (when.kind().equals("condition") ? "if" : "when"), time(when.text())));
        step.child("multiInstanceLoopCharacteristics")
                .ifPresent(loop -> fact(
                        cell,
                        "how.each",
                        loop.child("loopCardinality").map(Part::text).orElse(loop.get("collection"))));
        fact(cell, "how.target", time(step.property("targetDuration")));
        fact(cell, "how.due", time(step.get("dueDate")));
        fact(cell, "how.apart", references(step.property("separateFrom")));
        fact(cell, "how.law", String.join(words.say("semicolon"), laws.of(step, reference(step))));
    }

    private static String form(Part step) {
        return step.get("formRef").isEmpty() ? step.get("formKey") : step.get("formRef");
    }

    /** Formats a duration or a legal clock limit; anything else is printed as in the model. */
    private String time(String text) {
        try {
            Duration time = Duration.parse(text);
            if (time.toSecondsPart() != 0 || time.toMillisPart() != 0) {
                return words.say("time.seconds", time.getSeconds() + time.toMillisPart() / 1000.0);
            }
            return time.toMinutesPart() == 0
                    ? words.say("time.hours", time.toHours())
                    : words.say("time.minutes", time.toMinutes());
        } catch (DateTimeParseException none) {
            String variable = text.replaceAll("^\\$\\{(\\w+)}$", "$1");
            return words.find("documentation.time." + variable, words.own().getOrDefault("field." + variable, text));
        }
    }

    private String references(String ids) {
        return Stream.of(ids.split("[,\\s]+"))
                .distinct()
                .flatMap(id -> model.find(id).stream())
                .map(this::reference)
                .collect(Collectors.joining(words.say("semicolon")));
    }

    private void refer(Element cell, String key, String named, Map<String, Place> places) {
        Optional.ofNullable(places.get(named))
                .ifPresentOrElse(
                        place -> lead(cell, key)
                                .appendElement("a")
                                .attr("href", "#" + place.anchor())
                                .text(place.title()),
                        () -> fact(cell, key, named));
    }

    private void fact(Element cell, String key, String value) {
        if (!value.isEmpty()) {
            lead(cell, key).appendText(value);
        }
    }

    private Element lead(Element cell, String key) {
        Element line = cell.appendElement("p");
        line.appendElement("span").addClass("soft").text(words.say(key));
        return line.appendText(" ");
    }

    private void next(Element cell, Part step) {
        step.children("startEvent").forEach(first -> way(cell, words.say("next.within"), Optional.of(first)));
        for (Part flow : model.flowsFrom(step)) {
            Optional<String> condition = flow.child("conditionExpression").map(Part::text);
            String label = words.label(flow);
            String when = flow.id().equals(step.get("default"))
                    ? words.say("next.otherwise")
                    : label.isEmpty() ? "" : words.say("next.if", label);
            Element line = way(cell, when, model.find(flow.get("targetRef")));
            condition.ifPresent(
                    test -> line.appendText(" ").appendElement("code").text(words.say("next.condition", test)));
        }
        model.eventsOn(step)
                .forEach(event -> way(
                        cell,
                        words.say(event.get("cancelActivity").equals("false") ? "next.besides" : "next.instead"),
                        Optional.of(event)));
    }

    private Element way(Element cell, String when, Optional<Part> target) {
        Element line = cell.appendElement("p").text(when + " → ");
        target.filter(step -> model.number(step).isPresent())
                .ifPresentOrElse(
                        step -> line.appendElement("a")
                                .attr("href", "#step-" + model.number(step).orElseThrow())
                                .text(reference(step)),
                        () -> line.appendText(words.say("next.nowhere")));
        return line;
    }

    /** Truncates the name, since a step may be referenced any number of times. */
    private String reference(Part step) {
        return model.number(step).map(number -> number + ". ").orElse("") + Words.brief(words.name(step));
    }
}
