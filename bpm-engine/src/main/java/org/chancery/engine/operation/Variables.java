package org.chancery.engine.operation;

import java.math.BigDecimal;
import java.sql.Connection;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.chancery.engine.EngineException.AlreadyDone;
import org.chancery.engine.EngineException.InvalidInput;
import org.chancery.engine.EngineException.NotFound;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.Operations.Lock;
import org.chancery.engine.Operations.Variable;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.form.FormField;
import org.chancery.engine.form.FormInput;
import org.chancery.engine.form.FormSchema;
import org.chancery.engine.gate.InterventionGuard;
import org.chancery.engine.model.DeployedFiles;
import org.chancery.engine.model.ProcessFile;
import org.operaton.bpm.engine.history.HistoricTaskInstance;

/** Corrects variables of a case's root process. Only form input can be edited, and the form's validation applies. */
record Variables(OpenCases cases, DeployedFiles files, FormInput input) {

    /** Returns the variables, ordered by name. */
    List<Variable> of(CaseFile file) {
        Set<String> seen = seen(file);
        return new TreeMap<>(values(file))
                .entrySet().stream()
                        .map(one -> shown(one.getKey(), one.getValue(), lock(file, seen, one.getKey())))
                        .toList();
    }

    private static Variable shown(String name, Object value, Optional<Lock> lock) {
        boolean hidden =
                lock.filter(Set.of(Lock.RESERVED, Lock.PERSONAL)::contains).isPresent();
        return new Variable(name, hidden ? "" : text(value), lock);
    }

    void edit(Connection connection, Order order, String number, String name, String before, String after) {
        CaseFile file = cases.take(connection, order, number);
        Map.Entry<String, Object> variable = values(file).entrySet().stream()
                .filter(one -> one.getKey().equals(name))
                .findFirst()
                .orElseThrow(() -> new NotFound("variable", name));
        lock(file, seen(file), name).ifPresent(lock -> {
            throw new NotPermitted("operation.locked", Map.of("lock", lock.name()));
        });
        if (!text(variable.getValue()).equals(before)) {
            throw new AlreadyDone("operation.value-changed", Map.of());
        }
        InterventionGuard.ask(OpenCases.root(file)); // editing a value counts as involvement in the case
        FormField field = entry(file, name).orElseThrow();
        Object value = entered(field, after);
        if (text(value).equals(before)) {
            throw unfit("operation.same-value");
        }
        order.tell(
                connection,
                new CaseTransitions(connection, file.rootId())
                        .of("edited")
                        .with("name", name)
                        .withholding("was." + name, before)
                        .withholding("now." + name, text(value)));
        cases.engine().getRuntimeService().setVariable(file.rootId(), name, value);
        if (field.title() && value != null) {
            new CaseTable(connection).title(number, text(value));
        }
    }

    private Map<String, Object> values(CaseFile file) {
        return cases.engine().getRuntimeService().getVariables(file.rootId());
    }

    private Optional<Lock> lock(CaseFile file, Set<String> seen, String name) {
        if (FormSchema.RESERVED.contains(name)) {
            return Optional.of(Lock.RESERVED);
        }
        if (fields(file, name).anyMatch(FormField::personal)) {
            return Optional.of(Lock.PERSONAL);
        }
        // Variables without a form field are set by the office: a licence number, a deadline, a missed deadline.
        Optional<FormField.Kind> kind = entry(file, name).map(FormField::kind);
        if (kind.isEmpty() || seen.contains(name) || isOfficials(file, name)) {
            return Optional.of(Lock.DECIDED);
        }
        if (files.outline(file.definitionId()).steering().contains(name)) {
            return Optional.of(Lock.STEERS);
        }
        return kind.filter(Set.of(FormField.Kind.LIST, FormField.Kind.CHOICES)::contains)
                .map(list -> Lock.UNTYPED);
    }

    /**
     * Returns the fields that staff saw in completed tasks, including called processes and earlier versions. They must
     * not change.
     */
    private Set<String> seen(CaseFile file) {
        Set<String> seen = new HashSet<>();
        for (HistoricTaskInstance task : cases.completedTasks(file)) {
            ProcessFile process = files.process(task.getProcessDefinitionId());
            String element = task.getTaskDefinitionKey();
            String form = process.taskForms().get(element);
            if (form != null && !process.taskGroups().get(element).isEmpty()) {
                files.form(task.getProcessDefinitionId(), form).fields().forEach(field -> seen.add(field.key()));
            }
        }
        return seen;
    }

    private boolean isOfficials(CaseFile file, String name) {
        ProcessFile process = files.process(file.definitionId());
        return process.taskForms().entrySet().stream()
                .filter(task -> !process.taskGroups().get(task.getKey()).isEmpty())
                .anyMatch(task -> fields(file, task.getValue(), name).anyMatch(field -> !field.readOnly()));
    }

    private Optional<FormField> entry(CaseFile file, String name) {
        return fields(file, name).filter(field -> !field.readOnly()).findFirst();
    }

    private Stream<FormField> fields(CaseFile file, String name) {
        ProcessFile process = files.process(file.definitionId());
        return Stream.concat(process.startForm().stream(), process.taskForms().values().stream())
                .flatMap(form -> fields(file, form, name));
    }

    private Stream<FormField> fields(CaseFile file, String form, String name) {
        return files.form(file.definitionId(), form).fields().stream()
                .filter(field -> field.key().equals(name));
    }

    /** Returns {@code null} for an empty value, which is how the engine stores an omitted field. */
    private Object entered(FormField field, String text) {
        Object raw = switch (field.kind()) {
            case BOOLEAN -> truth(text);
            case NUMBER -> text.isEmpty() ? text : number(text);
            default -> text;
        };
        return input.check(new FormSchema(field.key(), List.of(field)), Map.of(field.key(), raw))
                .get(field.key());
    }

    private static Boolean truth(String text) {
        if (!text.equals("true") && !text.equals("false")) {
            throw unfit("operation.other-type");
        }
        return Boolean.valueOf(text);
    }

    private static BigDecimal number(String text) {
        try {
            return new BigDecimal(text);
        } catch (NumberFormatException e) {
            throw unfit("operation.other-type");
        }
    }

    private static String text(Object value) {
        return switch (value) {
            case null -> "";
            case Date moment -> moment.toInstant().toString();
            default -> value.toString();
        };
    }

    private static InvalidInput unfit(String code) {
        return new InvalidInput(List.of(new InvalidInput.Problem("value", code, Map.of())));
    }
}
