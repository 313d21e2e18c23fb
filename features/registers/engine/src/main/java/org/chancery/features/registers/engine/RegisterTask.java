package org.chancery.features.registers.engine;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.api.model.TemplateDescriptor;
import org.chancery.engine.api.model.TemplateDescriptor.Property;
import org.chancery.engine.spi.expression.StaticType;
import org.chancery.engine.spi.module.ServiceTaskContext;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateProperties;
import org.chancery.engine.spi.template.TemplateTask;

/**
 * A task that reads, writes or holds an entry. See {@code docs/reference/registers.md}.
 *
 * @param key the variable with the entry's key
 * @param values sources by target: fields by variable for a read, and variables by field for a write
 * @param personalValues the same for personal fields
 * @param day the variable with the {@link LocalDate} to read, or from which a write applies
 * @param locks false for a read that may miss a concurrent change
 * @param foundIn the variable that says whether a read has found the entry, instead of the error {@code absent}
 * @param loadedIn the variable that says whether the register has any entries
 * @param document the type of document to issue
 * @param party the party who receives the document instead of the applicant
 */
record RegisterTask(
        RegisterOperation operation,
        String register,
        String key,
        Map<String, String> values,
        Map<String, String> personalValues,
        Optional<String> day,
        boolean locks,
        Optional<String> foundIn,
        Optional<String> loadedIn,
        Optional<String> document,
        Optional<String> party)
        implements TemplateTask {

    static final Property REGISTER =
            Property.required("registerName", TemplateProperties.CODE).withChoices(".register");
    private static final Property KEY = Property.required("entryKey", TemplateProperties.VARIABLE);
    private static final Property VALUES = Property.optional("entryValues", TemplateProperties.MAPPINGS);
    private static final Property PERSONAL = Property.optional("personalValues", TemplateProperties.MAPPINGS);
    private static final Property VALID_ON = Property.optional("validOn", TemplateProperties.VARIABLE);
    private static final Property VALID_FROM = Property.optional("validFrom", TemplateProperties.VARIABLE);
    private static final Property LOCK =
            Property.optional("lockEntry", "true|false").withChoices("yesOrNo");
    private static final Property FOUND_IN = Property.optional("foundIn", TemplateProperties.VARIABLE);
    private static final Property LOADED_IN = Property.optional("loadedIn", TemplateProperties.VARIABLE);
    private static final Property DOCUMENT = Property.required("documentType", TemplateProperties.CODE);
    private static final Property ISSUE_TO = Property.optional("issueTo", TemplateProperties.VARIABLE);

    static final List<TaskTemplate> TEMPLATES = List.of(
            template(RegisterOperation.FIND, VALUES, PERSONAL, VALID_ON, LOCK, FOUND_IN, LOADED_IN),
            template(RegisterOperation.CREATE, VALUES, PERSONAL, VALID_FROM),
            template(RegisterOperation.UPDATE, VALUES, PERSONAL, VALID_FROM),
            template(RegisterOperation.CORRECT, VALUES, PERSONAL),
            template(RegisterOperation.CLOSE, VALID_FROM),
            template(RegisterOperation.HOLD),
            template(RegisterOperation.RELEASE),
            template(RegisterOperation.ISSUE, DOCUMENT, ISSUE_TO));

    private static TaskTemplate template(RegisterOperation operation, Property... more) {
        return new TaskTemplate(
                operation.template(),
                TemplateDescriptor.Shape.SERVICE_TASK,
                Stream.concat(Stream.of(REGISTER, KEY), Stream.of(more)).toList(),
                task -> new RegisterTask(
                        operation,
                        task.get(REGISTER),
                        task.get(KEY),
                        task.getMappings(VALUES),
                        task.getMappings(PERSONAL),
                        task.find(VALID_ON).or(() -> task.find(VALID_FROM)),
                        !task.find(LOCK).equals(Optional.of("false")),
                        task.find(FOUND_IN).map(name -> task.getTarget(FOUND_IN)),
                        task.find(LOADED_IN).map(name -> task.getTarget(LOADED_IN)),
                        task.find(DOCUMENT),
                        task.find(ISSUE_TO)));
    }

    @Override
    public void run(Context context) {
        new RegisterStepExecutor(this, ServiceTaskContext.of(context)).execute();
    }

    /** Returns the fields that one of its mappings names. */
    Stream<String> fields(Map<String, String> mapping) {
        return (reads() ? mapping.values() : mapping.keySet()).stream().sorted();
    }

    /** Returns the public and personal fields that a read sets variables from. */
    List<String> readFields() {
        return Stream.concat(fields(values), fields(personalValues)).distinct().toList();
    }

    private boolean reads() {
        return operation == RegisterOperation.FIND;
    }

    @Override
    public Set<String> inputs() {
        List<String> inputs = new ArrayList<>(optionalInputs());
        inputs.add(key);
        return Set.copyOf(inputs);
    }

    @Override
    public Set<String> optionalInputs() {
        Set<String> inputs = new HashSet<>(reads() ? Set.of() : values.values());
        day.ifPresent(inputs::add);
        inputs.remove(key);
        return inputs;
    }

    @Override
    public Set<String> personalInputs() {
        return reads() ? Set.of() : Set.copyOf(personalValues.values());
    }

    @Override
    public Map<String, StaticType> outputs() {
        Map<String, StaticType> outputs = new HashMap<>();
        if (reads()) {
            values.keySet().forEach(name -> outputs.put(name, StaticType.ANY));
        }
        Stream.concat(foundIn.stream(), loadedIn.stream()).forEach(name -> outputs.put(name, StaticType.BOOLEAN));
        return outputs;
    }

    @Override
    public Set<String> personalOutputs() {
        return reads() ? personalValues.keySet() : Set.of();
    }

    @Override
    public boolean hasLastingEffect() {
        return !reads() && operation != RegisterOperation.HOLD && operation != RegisterOperation.RELEASE;
    }

    /** Returns whether it adds a version to an entry. */
    boolean writes() {
        return hasLastingEffect() && operation != RegisterOperation.ISSUE;
    }

    @Override
    public boolean throwsErrors() {
        return operation != RegisterOperation.RELEASE;
    }
}
