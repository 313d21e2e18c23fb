package org.chancery.engine.model;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.Cases.Status;
import org.chancery.engine.Dispatch;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.chancery.engine.Limits;
import org.chancery.engine.Limits.Days;
import org.chancery.engine.form.FormSchema;
import org.w3c.dom.Element;

/**
 * Parses and validates the properties of a {@link Template}. Also rejects tasks that read the twin without a purpose.
 */
final class TemplateRule implements Rule {

    private static final Pattern CALL = Pattern.compile("[$#]\\{\\s*(\\w+)\\s*}");
    private static final String CODE = "[A-Za-z][\\w-]{0,39}";
    private static final String DAYS = "[1-9]\\d{0,2}";
    private static final String STATUS =
            Arrays.stream(Status.values()).map(Status::name).collect(Collectors.joining("|"));
    private static final Set<String> OF_THE_CLOCK = Set.of(Limits.PROMISED_DUE, Limits.STATUTORY_DUE);

    /** The message is the name of the missing or invalid property. */
    private static final class Wrong extends Exception {
        private static final long serialVersionUID = 1;

        Wrong(String property) {
            super(property);
        }
    }

    @Override
    public Stream<Finding> check(Files files) {
        return files.processes().stream()
                .flatMap(file -> Bpmn.all(file.root())
                        .flatMap(at -> wrong(at).stream()
                                .map(property -> Rule.finding(file, at, "model.template." + property, Map.of()))));
    }

    private static Optional<String> wrong(Element at) {
        try {
            if (Bpmn.extension(at, "topic").filter(Dispatch.READ::equals).isPresent()) {
                property(at, "purpose", "(?s).{1,255}");
            }
            read(at);
            return Optional.empty();
        } catch (Wrong wrong) {
            return Optional.of(wrong.getMessage());
        }
    }

    /** Returns the templates by task id, omitting misconfigured ones. */
    static Map<String, Template> of(Element process) {
        Map<String, Template> templates = new HashMap<>();
        Bpmn.all(process).forEach(at -> at(at).ifPresent(template -> templates.put(at.getAttribute("id"), template)));
        return templates;
    }

    /** Returns the task's template; empty if it has none or is misconfigured, which is reported as a finding. */
    static Optional<Template> at(Element task) {
        try {
            return read(task);
        } catch (Wrong refused) {
            return Optional.empty();
        }
    }

    /** Returns the name of the handler that an element calls. */
    static Optional<String> called(Element at) {
        return Bpmn.extension(at, "delegateExpression")
                .or(() -> Optional.of(at.getAttribute("delegateExpression")))
                .map(expression -> CALL.matcher(expression.strip()))
                .filter(Matcher::matches)
                .map(call -> call.group(1));
    }

    private static Optional<Template> read(Element at) throws Wrong {
        Optional<String> work = called(at).filter(Template.WORKS::contains);
        if (work.isEmpty()) {
            return Optional.empty();
        }
        if (!Bpmn.is(at, "serviceTask") && !Bpmn.is(at, "sendTask")) {
            throw new Wrong("place");
        }
        return Optional.of(
                switch (work.get()) {
                    case Template.Issue.WORK -> issue(at);
                    case Template.Notify.WORK -> new Template.Notify(Status.valueOf(property(at, "status", STATUS)));
                    default -> clock(at);
                });
    }

    private static Template issue(Element at) throws Wrong {
        String variable = property(at, "numberIn", "[A-Za-z]\\w{0,63}");
        if (FormSchema.RESERVED.contains(variable) || OF_THE_CLOCK.contains(variable)) {
            throw new Wrong("numberIn");
        }
        return new Template.Issue(
                property(at, "register", CODE), property(at, "prefix", "[\\p{L}\\p{N}./-]{0,40}"), variable);
    }

    private static Template clock(Element at) throws Wrong {
        int promised = Integer.parseInt(property(at, "promised", DAYS));
        int statutory = Integer.parseInt(property(at, "statutory", DAYS));
        if (promised > statutory) {
            throw new Wrong("promised");
        }
        return new Template.StartClock(
                new Limits(office(at), Days.working(promised), Days.working(statutory), 0, 1, Map.of()));
    }

    /**
     * Returns the office responsible for the deadline; by default, the department of the first task in the same scope.
     */
    private static String office(Element at) throws Wrong {
        return Bpmn.property(at, "office")
                .filter(named -> !named.isEmpty())
                .or(() -> Bpmn.all((Element) at.getParentNode())
                        .flatMap(task -> Bpmn.extension(task, "candidateGroups").stream())
                        .findFirst())
                .filter(office -> office.matches(CODE))
                .orElseThrow(() -> new Wrong("office"));
    }

    private static String property(Element at, String name, String pattern) throws Wrong {
        return Optional.of(Bpmn.property(at, name).orElse(""))
                .filter(value -> value.matches(pattern))
                .orElseThrow(() -> new Wrong(name));
    }
}
