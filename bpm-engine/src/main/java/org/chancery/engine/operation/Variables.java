package org.chancery.engine.operation;

import java.math.BigDecimal;
import java.sql.Connection;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Date;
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

/** Corrects variables of a case's own process: each keeps its type, and passes the checks of the form that took it in. */
record Variables(OpenCases cases, DeployedFiles files, FormInput input) {

    /** By name. */
    List<Variable> of(CaseFile file) {
        Set<String> completed = cases.completed(file);
        return new TreeMap<>(values(file))
                .entrySet().stream()
                        .map(one -> shown(one.getKey(), one.getValue(), lock(file, completed, one)))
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
        lock(file, cases.completed(file), variable).ifPresent(lock -> {
            throw new NotPermitted("operation.locked", Map.of("lock", lock.name()));
        });
        if (!text(variable.getValue()).equals(before)) {
            throw new AlreadyDone("operation.value-changed", Map.of());
        }
        InterventionGuard.ask(OpenCases.root(file)); // who corrects a value has a hand in the case
        Optional<FormField> field = entry(file, name);
        Object value = field.isPresent() ? entered(field.get(), after) : like(variable.getValue(), after);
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
        if (field.filter(FormField::title).isPresent() && value != null) {
            new CaseTable(connection).title(number, text(value));
        }
    }

    private Map<String, Object> values(CaseFile file) {
        return cases.engine().getRuntimeService().getVariables(file.rootId());
    }

    private Optional<Lock> lock(CaseFile file, Set<String> completed, Map.Entry<String, Object> variable) {
        String name = variable.getKey();
        if (FormSchema.RESERVED.contains(name)) {
            return Optional.of(Lock.RESERVED);
        }
        if (fields(file, name).anyMatch(FormField::personal)) {
            return Optional.of(Lock.PERSONAL);
        }
        if (isDecided(file, completed, name) || isIssued(file, name)) {
            return Optional.of(Lock.DECIDED);
        }
        if (files.outline(file.definitionId()).steering().contains(name)) {
            return Optional.of(Lock.STEERS);
        }
        boolean typed = entry(file, name)
                .map(field -> field.kind() != FormField.Kind.LIST && field.kind() != FormField.Kind.CHOICES)
                .orElse(variable.getValue() != null);
        return typed ? Optional.empty() : Optional.of(Lock.UNTYPED);
    }

    /** What an official has approved must be what they saw. */
    private boolean isDecided(CaseFile file, Set<String> completed, String name) {
        ProcessFile process = files.process(file.definitionId());
        return process.taskForms().entrySet().stream()
                .filter(task -> !process.taskGroups().get(task.getKey()).isEmpty())
                .anyMatch(task -> fields(file, task.getValue(), name)
                        .anyMatch(field -> !field.readOnly() || completed.contains(task.getKey())));
    }

    /** What forms show and none takes in, such as a licence's number, is the office's own word. */
    private boolean isIssued(CaseFile file, String name) {
        return fields(file, name).findAny().isPresent() && entry(file, name).isEmpty();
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

    /** Null if it is emptied, as the engine keeps a field that was left out. */
    private Object entered(FormField field, String text) {
        Object raw = field.kind() == FormField.Kind.BOOLEAN ? like(Boolean.TRUE, text) : text;
        if (field.kind() == FormField.Kind.NUMBER && !text.isEmpty()) {
            raw = like(BigDecimal.ONE, text);
        }
        return input.check(new FormSchema(field.key(), List.of(field)), Map.of(field.key(), raw))
                .get(field.key());
    }

    private static Object like(Object before, String text) {
        try {
            return switch (before) {
                case Boolean truth when text.equals("true") || text.equals("false") -> Boolean.valueOf(text);
                case Long number -> Long.valueOf(text);
                case Integer number -> Integer.valueOf(text);
                case BigDecimal number -> new BigDecimal(text);
                case Double number when Double.isFinite(Double.parseDouble(text)) -> Double.valueOf(text);
                case Date moment -> Date.from(Instant.parse(text));
                case String words when text.length() <= FormInput.MAX_TEXT -> text;
                default -> throw unfit("operation.other-type");
            };
        } catch (IllegalArgumentException | DateTimeException e) {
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
