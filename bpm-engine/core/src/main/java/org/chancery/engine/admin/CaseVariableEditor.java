package org.chancery.engine.admin;

import java.math.BigDecimal;
import java.sql.Connection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.AlreadyDone;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.EngineException.NotFound;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.admin.ProcessAdminService.Lock;
import org.chancery.engine.api.admin.ProcessAdminService.Variable;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.operaton.InterventionGuard;
import org.chancery.engine.persistence.CaseHistoryService.EndedTask;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.form.FormInputValidator;
import org.chancery.engine.spi.form.FormSchema;
import org.chancery.engine.spi.model.ProcessMetadata;
import org.chancery.engine.spi.privacy.PersonalValue;

/** Corrects variables of a case's root process. Only form input can be edited, and the form's validation applies. */
record CaseVariableEditor(RunningCaseOperations cases, DeploymentResourceCache files, FormInputValidator input) {

    /** Returns the variables, ordered by name. */
    List<Variable> list(CaseEntity file) {
        Set<String> reviewed = reviewedFields(file);
        return new TreeMap<>(values(file))
                .entrySet().stream()
                        .map(one -> toVariable(one.getKey(), one.getValue(), findLock(file, reviewed, one.getKey())))
                        .toList();
    }

    private static Variable toVariable(String name, Object value, Optional<Lock> lock) {
        boolean hidden =
                lock.filter(Set.of(Lock.RESERVED, Lock.PERSONAL)::contains).isPresent();
        return new Variable(name, hidden ? "" : format(value), lock);
    }

    void edit(
            Connection connection,
            OperationContext operation,
            String number,
            String name,
            String before,
            String after) {
        CaseEntity file = cases.lockForChange(connection, operation, number);
        Map.Entry<String, Object> variable = values(file).entrySet().stream()
                .filter(one -> one.getKey().equals(name))
                .findFirst()
                .orElseThrow(() -> new NotFound("variable", name));
        findLock(file, reviewedFields(file), name).ifPresent(lock -> {
            throw new NotPermitted("operation.locked", Map.of("lock", lock.name()));
        });
        if (!format(variable.getValue()).equals(before)) {
            throw new AlreadyDone("operation.value-changed", Map.of());
        }
        InterventionGuard.requireAllowed(
                RunningCaseOperations.root(file)); // editing a value counts as involvement in the case
        FormField field = findEditableField(file, name).orElseThrow();
        Object value = parseInput(field, after);
        if (format(value).equals(before)) {
            throw invalid("operation.same-value");
        }
        operation.record(
                connection,
                new CaseEventRecorder(connection, file.rootId())
                        .newTransition("edited")
                        .with("name", name)
                        .withPrivateValue("was." + name, before)
                        .withPrivateValue("now." + name, format(value)));
        cases.engine().getRuntimeService().setVariable(file.rootId(), name, value);
        if (field.title() && value != null) {
            new CaseRepository(connection).updateTitle(number, format(value));
        }
    }

    private Map<String, Object> values(CaseEntity file) {
        return cases.engine().getRuntimeService().getVariables(file.rootId());
    }

    private Optional<Lock> findLock(CaseEntity file, Set<String> reviewed, String name) {
        if (FormSchema.RESERVED.contains(name)) {
            return Optional.of(Lock.RESERVED);
        }
        if (fields(file, name).anyMatch(FormField::personal)) {
            return Optional.of(Lock.PERSONAL);
        }
        // Variables without a form field are set by the office: a licence number, a deadline, a missed deadline.
        Optional<FormField.Kind> kind = findEditableField(file, name).map(FormField::kind);
        if (kind.isEmpty() || reviewed.contains(name) || isEditableByStaff(file, name)) {
            return Optional.of(Lock.DECIDED);
        }
        if (files.controlTerms(file.definitionId()).contains(name)) {
            return Optional.of(Lock.CONTROLS_FLOW);
        }
        return kind.filter(Set.of(FormField.Kind.LIST, FormField.Kind.CHOICES)::contains)
                .map(list -> Lock.UNTYPED);
    }

    /**
     * Returns the fields that staff saw in completed tasks, including called processes and earlier versions. They must
     * not change.
     */
    private Set<String> reviewedFields(CaseEntity file) {
        Set<String> reviewed = new HashSet<>();
        for (EndedTask task : cases.history().findCompletedTasks(file.rootId())) {
            ProcessMetadata process = files.process(task.definitionId());
            String element = task.element();
            String form = process.taskForms().get(element);
            if (form != null && !process.taskGroups().get(element).isEmpty()) {
                files.form(task.definitionId(), form).fields().forEach(field -> reviewed.add(field.key()));
            }
        }
        return reviewed;
    }

    private boolean isEditableByStaff(CaseEntity file, String name) {
        ProcessMetadata process = files.process(file.definitionId());
        return process.taskForms().entrySet().stream()
                .filter(task -> !process.taskGroups().get(task.getKey()).isEmpty())
                .anyMatch(task -> fields(file, task.getValue(), name).anyMatch(field -> !field.readOnly()));
    }

    private Optional<FormField> findEditableField(CaseEntity file, String name) {
        return fields(file, name).filter(field -> !field.readOnly()).findFirst();
    }

    private Stream<FormField> fields(CaseEntity file, String name) {
        ProcessMetadata process = files.process(file.definitionId());
        return Stream.concat(process.startForm().stream(), process.taskForms().values().stream())
                .flatMap(form -> fields(file, form, name));
    }

    private Stream<FormField> fields(CaseEntity file, String form, String name) {
        return files.form(file.definitionId(), form).fields().stream()
                .filter(field -> field.key().equals(name));
    }

    /** Returns {@code null} for an empty value, which is how the engine stores an omitted field. */
    private Object parseInput(FormField field, String text) {
        Object raw = switch (field.kind()) {
            case BOOLEAN -> parseBoolean(text);
            case NUMBER -> text.isEmpty() ? text : parseNumber(text);
            default -> text;
        };
        return input.validateValue(field, raw);
    }

    private static Boolean parseBoolean(String text) {
        if (!text.equals("true") && !text.equals("false")) {
            throw invalid("operation.other-type");
        }
        return Boolean.valueOf(text);
    }

    private static BigDecimal parseNumber(String text) {
        try {
            return new BigDecimal(text);
        } catch (NumberFormatException e) {
            throw invalid("operation.other-type");
        }
    }

    private static String format(Object value) {
        return value instanceof PersonalValue.Encrypted ? "" : CaseValues.toText(value);
    }

    private static InvalidInput invalid(String code) {
        return new InvalidInput("value", code, Map.of());
    }
}
