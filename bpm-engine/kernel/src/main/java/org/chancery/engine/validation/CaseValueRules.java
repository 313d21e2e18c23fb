package org.chancery.engine.validation;

import static org.chancery.engine.spi.conformance.InvalidRecordException.require;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.notification.NotificationService;
import org.chancery.engine.api.value.CaseValueCodec;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.api.value.StoredVariable;
import org.chancery.engine.conformance.ModelElement;
import org.chancery.engine.gate.OpenedRecord;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.spi.conformance.InvalidRecordException;
import org.chancery.engine.spi.conformance.RecordedRows;
import org.chancery.engine.spi.conformance.RowChange;
import org.chancery.engine.spi.record.ParsedTransition;
import org.chancery.engine.spi.template.TemplateProperties;
import org.chancery.engine.spi.template.TemplateTask;
import org.chancery.engine.template.TaskTemplates;
import org.chancery.ledger.CommittedValue;
import org.chancery.ledger.MemberSignature;
import org.chancery.ledger.Violation.Rule;

/**
 * Compares the variables and personal fields of one case with the record's events. It also keeps the case's owner from
 * setting a value, unless the model provides for that. Not thread-safe.
 */
final class CaseValueRules {
    private static final String ANSWER = "answer ";
    private static final Set<String> LEGAL_CLOCK = Set.of("promisedDue", "statutoryDue", "calendarProvisional");
    /** The engine derives these from the position of an instance in its loop, and records no event for them. */
    private static final Set<String> LOOP_VARIABLES =
            Set.of("loopCounter", "nrOfActiveInstances", "nrOfCompletedInstances");

    /** The types whose value is what {@link StoredVariable} reads. */
    private static final Set<Object> TYPES = Set.of(
            "null", "string", "boolean", "short", "integer", "long", "decimal", "date", "temporal", "json", "personal");

    private final OpenedRecord record;
    private final CaseRowRules file;
    private final RecordIndex index;
    /** The values that the events state, by name. */
    private final Map<String, List<Predicate<StoredVariable>>> variables = new HashMap<>();
    /** The values that nothing later in the record can have replaced. */
    private final List<LastValue> lastValues = new ArrayList<>();

    /** @param scope its tag; empty for a mapping, whose event does not say which scope holds its target */
    private record LastValue(
            ParsedTransition event, Optional<String> scope, String name, Predicate<StoredVariable> value) {}

    /** The names of the input parameters that the record sets, and of the variables whose scopes it ends. */
    private final Set<String> local = new HashSet<>();

    /** The variables that get a personal value other than from a mapping. */
    private final Set<String> encrypted = new HashSet<>();

    /** The commitments of the personal fields that the events state. */
    private final Map<String, String> fields = new HashMap<>();

    CaseValueRules(OpenedRecord record, CaseRowRules file, RecordIndex index) {
        this.record = record;
        this.file = file;
        this.index = index;
    }

    void check(List<CommittedValue> committed) throws InvalidRecordException {
        collectStatedValues(committed);
        checkSources();
        checkVariables();
        checkFields();
    }

    private void collectStatedValues(List<CommittedValue> committed) {
        for (int position = 0; position < record.transitions().size(); position++) {
            ParsedTransition event = record.transitions().get(position);
            for (CommittedValue value : committed) {
                if (value.transition() == position && isOwn(event, "entered")) {
                    fields.put(value.name(), value.opened().orElseThrow().value());
                } else if (value.transition() == position && isOwn(event, "variable")) {
                    String text = value.opened().orElseThrow().value();
                    state(event, value.name(), stored -> stored.toString().equals(text));
                    if (StoredVariable.parse(text).isPersonal()
                            && event.text("mapping").isEmpty()) {
                        encrypted.add(value.name());
                    }
                }
            }
            if (isOwn(event, "variable")) {
                event.members()
                        .path("facts")
                        .forEachEntry((name, fact) -> state(
                                event,
                                name,
                                stored -> !stored.isPersonal()
                                        && CaseValues.areEqual(stored.value(), CaseValueCodec.decode(fact))));
            }
        }
    }

    private void state(ParsedTransition event, String name, Predicate<StoredVariable> value) {
        state(name, value);
        Optional<String> scope = Optional.of(event.text("instance"))
                .filter(_ -> event.text("mapping").isEmpty());
        if (event.text("mapping").equals("input")) {
            local.add(name);
            return;
        }
        lastValues.removeIf(earlier -> earlier.name().equals(name)
                && earlier.event().inherited("process").equals(event.inherited("process"))
                && (scope.isEmpty() || earlier.scope().isEmpty() || scope.equals(earlier.scope())));
        lastValues.add(new LastValue(event, scope, name, value));
    }

    private boolean isOwn(ParsedTransition event, String type) {
        return event.type().equals(type) && file.rows().caseNumber(event).equals(file.number());
    }

    private void state(String name, Predicate<StoredVariable> value) {
        variables.computeIfAbsent(name, _ -> new ArrayList<>()).add(value);
    }

    private boolean isStated(String name, StoredVariable value) {
        return variables.getOrDefault(name, List.of()).stream().anyMatch(stated -> stated.test(value));
    }

    /** Screens read the history of an ended case, and the running rows of an open one. */
    private void checkVariables() throws InvalidRecordException {
        // A subprocess that can be compensated leaves a copy of its variables behind.
        for (RowChange variable : file.changes("ACT_RU_VARIABLE")) {
            RowChange.Row row = variable.row();
            if (variable.isDelete() && hasEnded(row)) {
                state(row.text("NAME_"), toVariable(row)::equals);
                local.add(row.text("NAME_"));
            }
        }
        for (RowChange variable : file.changes("ACT_RU_VARIABLE")) {
            RowChange.Row row = variable.row();
            boolean ofBranch = Boolean.TRUE.equals(variable.before().orElse(row).get("IS_CONCURRENT_LOCAL_"));
            require(
                    !variable.updates("NAME_", "PROC_INST_ID_", "IS_CONCURRENT_LOCAL_")
                            && (ofBranch || !variable.updates("EXECUTION_ID_"))
                            && (variable.isDelete() || row.text("TASK_ID_").isEmpty()),
                    Rule.ROWS,
                    "it renames or moves a variable");
            if (variable.isDelete()) {
                require(
                        hasEnded(row)
                                || (ofBranch || isOfLoop(row.text("NAME_"))) && file.has("passed|completed|cancelled"),
                        Rule.ROWS,
                        "it drops a variable without an event");
            } else if (variable.isInsert() || variable.updates("TYPE_", "TEXT_", "TEXT2_", "LONG_", "DOUBLE_")) {
                requireStated(row.text("NAME_"), row.get("TYPE_"), row.get("TEXT_"), row.get("LONG_"));
            }
        }
        String root = file.rows().find("CH_CASE", file.number()).row().text("ROOT_ID_");
        Map<Object, StoredVariable> latest = new HashMap<>();
        Map<Object, Object> names = new HashMap<>();
        for (RowImage row : file.history("ACT_HI_DETAIL")) {
            require(row.change() == RowImage.Change.INSERT, Rule.ROWS, "it rewrites the history of a variable");
            if (row.value("VAR_TYPE_") != null) {
                String name = (String) row.value("NAME_");
                names.put(row.value("VAR_INST_ID_"), name);
                latest.put(
                        row.value("VAR_INST_ID_"),
                        requireStated(name, row.value("VAR_TYPE_"), row.value("TEXT_"), row.value("LONG_")));
            }
        }
        Set<Object> created = new HashSet<>();
        for (RowImage row : file.history("ACT_HI_VARINST")) {
            Object id = row.key()[0];
            Optional<RowChange.Row> running =
                    file.rows().find("ACT_RU_VARIABLE", id).before();
            boolean isNew = running.isEmpty()
                    && (row.change() == RowImage.Change.INSERT ? created.add(id) : created.contains(id));
            // The history of a variable ends with its row.
            boolean mayChange = isNew || running.isPresent() && row.change() == RowImage.Change.UPDATE;
            Object name = running.<Object>map(old -> old.text("NAME_")).orElse(names.get(id));
            StoredVariable known =
                    latest.containsKey(id) || running.isEmpty() ? latest.get(id) : toVariable(running.get());
            boolean hasValue = Stream.of("VAR_TYPE_", "TEXT_", "LONG_").anyMatch(column -> row.value(column) != null);
            require(
                    mayChange
                            && name != null
                            && names.getOrDefault(id, name).equals(name)
                            && Objects.requireNonNullElse(row.value("NAME_"), name)
                                    .equals(name)
                            && (!hasValue
                                    || toVariable(row.value("VAR_TYPE_"), row.value("TEXT_"), row.value("LONG_"))
                                            .equals(known)),
                    Rule.ROWS,
                    "its history has two values of a variable");
        }
        for (Map.Entry<Object, StoredVariable> value : latest.entrySet()) {
            Optional<RowChange.Row> row =
                    file.rows().find("ACT_RU_VARIABLE", value.getKey()).after();
            require(
                    row.isEmpty() || toVariable(row.get()).equals(value.getValue()),
                    Rule.ROWS,
                    "a variable does not end with its last value");
        }
        checkLastValues(latest.keySet(), root);
    }

    /**
     * People decide on what the rows show, and later steps are checked against the events, so the two must not part.
     *
     * @param written the ids of the variables in the record's history. A row does not change if it gets the same value again.
     */
    private void checkLastValues(Set<Object> written, String root) throws InvalidRecordException {
        List<RowChange.Row> live = Stream.concat(
                        file.changes("ACT_RU_VARIABLE").stream(),
                        written.stream().map(id -> file.rows().find("ACT_RU_VARIABLE", id)))
                .flatMap(variable -> variable.after().stream())
                .toList();
        for (RowChange.Row row : live) {
            require(row.text("VAR_SCOPE_").equals(row.text("EXECUTION_ID_")), Rule.ROWS, "a variable is in two scopes");
        }
        for (RowChange variable : file.changes("ACT_RU_VARIABLE")) {
            RowChange.Row row = variable.row();
            String name = row.text("NAME_");
            boolean explained = !variable.isInsert()
                    || row.text("VAR_SCOPE_").equals(root) && !Boolean.TRUE.equals(row.get("IS_CONCURRENT_LOCAL_"))
                    || local.contains(name)
                    || isOfLoop(name);
            for (LastValue last : lastValues) {
                explained |=
                        last.name().equals(name) && !last.scope().equals(Optional.of("")) && holds(row, last.value());
            }
            require(explained, Rule.ROWS, "it hides " + name + " behind a local variable");
        }
        for (LastValue last : lastValues) {
            boolean stored = false;
            for (RowChange.Row row : live) {
                stored |= row.text("NAME_").equals(last.name())
                        && (!last.scope().equals(Optional.of(""))
                                || row.text("VAR_SCOPE_").equals(root))
                        && holds(row, last.value());
            }
            require(stored || mayBeGone(last), Rule.ROWS, "it does not store the last value of " + last.name());
        }
    }

    /** Returns whether the scope that holds a value may have ended in this record. */
    private boolean mayBeGone(LastValue last) {
        return last.scope()
                .map(tag -> !file.isOpen(tag))
                .orElseGet(() -> local.contains(last.name())
                        || file.events().stream()
                                .anyMatch(end -> end.type().matches("completed|cancelled")
                                        && end.text("element")
                                                .equals(last.event().inherited("process"))));
    }

    private static boolean holds(RowChange.Row row, Predicate<StoredVariable> value) throws InvalidRecordException {
        return value.test(toVariable(row));
    }

    private static StoredVariable toVariable(RowChange.Row row) throws InvalidRecordException {
        return toVariable(row.get("TYPE_"), row.get("TEXT_"), row.get("LONG_"));
    }

    private StoredVariable requireStated(String name, Object type, Object text, Object number)
            throws InvalidRecordException {
        StoredVariable value = toVariable(type, text, number);
        require(isStated(name, value) || isOfLoop(name), Rule.ROWS, "no event states its value of " + name);
        return value;
    }

    private boolean hasEnded(RowChange.Row variable) {
        return file.rows()
                .find("ACT_RU_EXECUTION", variable.text("EXECUTION_ID_"))
                .isDelete();
    }

    private boolean isOfLoop(String name) {
        return LOOP_VARIABLES.contains(name)
                || file.events().stream()
                        .flatMap(event ->
                                file
                                        .findElement(
                                                event, event.text("element").replace(CaseRowRules.LOOP_BODY, ""))
                                        .stream())
                        .anyMatch(element -> element.loopVariable().equals(name));
    }

    /** A commitment covers a number's text, but the engine reads the other column. */
    private static StoredVariable toVariable(Object type, Object text, Object number) throws InvalidRecordException {
        require(TYPES.contains(type), Rule.ROWS, "a variable has an unknown type");
        require(
                text == null || number == null || text.equals(number.toString()),
                Rule.ROWS,
                "a variable has two values");
        return StoredVariable.ofRow(type, text, number);
    }

    private void checkFields() throws InvalidRecordException {
        for (RowChange field : file.changes("CH_FIELD")) {
            require(
                    !field.isDelete()
                            && (field.row()
                                            .text("COMMITMENT_")
                                            .equals(fields.get(field.row().text("FIELD_")))
                                    || field.row().text("FIELD_").endsWith(NotificationService.ADDRESS_FIELD)
                                            && file.rows().executor().isPortal()),
                    Rule.ROWS,
                    "no event states its personal field " + field.row().text("FIELD_"));
        }
        for (Map.Entry<String, String> stated : fields.entrySet()) {
            require(
                    file.rows()
                            .find("CH_FIELD", file.number(), stated.getKey())
                            .after()
                            .filter(row -> row.text("COMMITMENT_").equals(stated.getValue()))
                            .isPresent(),
                    Rule.ROWS,
                    "it does not store the personal field " + stated.getKey());
        }
    }

    /**
     * A guest's organisation has compared the record with its user's form. For any other value, the owner needs a source in
     * the model. A handler in Java declares none, so it may set anything except what a guest has answered.
     */
    private void checkSources() throws InvalidRecordException {
        Set<String> answered = new HashSet<>();
        for (Assignment value : Assignment.listIn(record, file.rows())) {
            if (value.byGuest()) {
                answered.add(value.key());
            } else if (value.number().equals(file.number()) && !hasSource(value)) {
                require(
                        !answered.contains(value.key()) && !file.rows().remembers(value.key()),
                        Rule.AUTHORITY,
                        "it replaces another organisation's answer " + value.name());
                require(isUndeclared(value), Rule.AUTHORITY, "no form or step sets " + value.name());
            }
        }
    }

    private boolean hasSource(Assignment value) {
        String name = value.name();
        if (encrypted.contains(name) && !value.personal() && !fields.containsKey(name)) {
            // The checker accepts any flow that depends on a personal value, so the model must say that it is one.
            return findStepsRunningAt(value)
                    .anyMatch(step -> step.resultVariable().equals(name) // the checker recomputes it
                            || configure(step)
                                    .anyMatch(task -> task.personalOutputs().contains(name)));
        }
        if (value.submitted() && !isByGuest(record) && isInCompletedForm(name)) {
            return true;
        }
        return !value.personal()
                && (LEGAL_CLOCK.contains(name) && file.has("deadlines")
                        || file.events().stream()
                                .flatMap(event ->
                                        file.findElement(event).stream().filter(_ -> isStep(event)))
                                .anyMatch(element -> element.suppliedNames().contains(name))
                        || findStepsRunningAt(value)
                                .anyMatch(step -> step.resultVariable().equals(name)
                                        || outputsOf(step).contains(name))
                        || isVoidedAnswer(name));
    }

    private boolean isUndeclared(Assignment value) {
        boolean opensCase = file.rows().find("CH_CASE", file.number()).isInsert();
        return opensCase && value.submitted() && (value.personal() || !encrypted.contains(value.name()))
                || value.name().equals("nrOfInstances") // the checker counts them
                || value.personal() && !isByGuest(record) && file.has("request-closed")
                || findStepsRunningAt(value)
                        .anyMatch(step -> step.hasListeners()
                                || !step.handler().isEmpty()
                                        && TaskTemplates.find(step.handler()).isEmpty());
    }

    /** The checker does not compare a cancellation's element with the model, so its token must confirm it. */
    private boolean isStep(ParsedTransition event) {
        return event.type().matches("started|passed|completed")
                || event.type().equals("cancelled") && file.hadToken(event);
    }

    /** Returns the step that has started last, or else the one that the command has come for. */
    private Stream<ModelElement> findStepsRunningAt(Assignment value) {
        List<ParsedTransition> steps = record.transitions().subList(0, value.position()).stream()
                .filter(event -> isOwn(event, "started") || isOwn(event, "passed"))
                .toList();
        Stream<ParsedTransition> running = steps.isEmpty()
                ? file.events().stream()
                        .filter(this::isStep)
                        .filter(event -> !event.type().equals("started"))
                        .limit(1)
                : Stream.of(steps.getLast());
        return running.flatMap(event -> file.findElement(event).stream());
    }

    private static Set<String> outputsOf(ModelElement step) {
        return configure(step)
                .flatMap(task -> Stream.concat(task.outputs().keySet().stream(), task.personalOutputs().stream()))
                .collect(Collectors.toSet());
    }

    private static Stream<TemplateTask> configure(ModelElement step) {
        return TaskTemplates.find(step.handler()).stream()
                .map(template -> template.configure(new TemplateProperties(
                        name -> Optional.ofNullable(step.properties().get(name)), () -> Optional.of("any"))));
    }

    private boolean isInCompletedForm(String name) {
        return record.decisions().stream()
                .map(record.transitions()::get)
                .filter(completion -> isOwn(completion, "completed"))
                .anyMatch(completion -> file.findElement(completion)
                        .filter(task -> index.isEditable(completion.inherited("model"), task.form(), name))
                        .isPresent());
    }

    /** Sending a case back empties the answers of the tasks that it repeats. */
    private boolean isVoidedAnswer(String name) {
        return file.events().stream()
                        .filter(event -> event.type().equals("sent-back"))
                        .anyMatch(event -> file.findFormsAfter(event, event.text("to")).stream()
                                .anyMatch(form -> index.isEditable(event.inherited("model"), form, name)))
                && variables.get(name).stream().allMatch(stated -> stated.test(new StoredVariable("null", "")));
    }

    /** Returns the answers of guests, which later records must know. Replay needs them too, but checks nothing. */
    static Stream<String> factsOf(OpenedRecord record, RecordedRows rows) {
        return Assignment.listIn(record, rows).stream()
                .filter(Assignment::byGuest)
                .map(Assignment::key);
    }

    private static boolean isByGuest(OpenedRecord record) {
        return record.signature(MemberSignature.Role.USER).isPresent()
                && record.signature(MemberSignature.Role.EXECUTOR).isPresent();
    }

    /**
     * A value that no mapping computes.
     *
     * @param position that of its event in the record
     * @param number that of its case
     * @param submitted whether it has come with the command, before any step
     * @param byGuest whether another organisation has compared it with its user's form
     */
    private record Assignment(
            int position, String number, String name, boolean personal, boolean submitted, boolean byGuest) {

        static List<Assignment> listIn(OpenedRecord record, RecordedRows rows) {
            List<Assignment> values = new ArrayList<>();
            String guestsCase = record.part().cases().stream()
                    .findFirst()
                    .filter(_ -> isByGuest(record))
                    .orElse("-");
            boolean hasForm = !record.decisions().isEmpty()
                    || !guestsCase.equals("-")
                            && rows.find("CH_CASE", guestsCase).isInsert();
            int firstStep = record.firstStep();
            for (int position = 0; position < record.transitions().size(); position++) {
                ParsedTransition event = record.transitions().get(position);
                boolean personal = event.type().equals("entered");
                boolean submitted = personal || position < firstStep;
                if (personal
                        || event.type().equals("variable")
                                && event.text("mapping").isEmpty()) {
                    int at = position;
                    String number = rows.caseNumber(event);
                    boolean compared = number.equals(guestsCase)
                            && (hasForm && submitted || personal && record.has("request-closed"));
                    Stream.of("set", "facts")
                            .flatMap(member -> event.members().path(member).propertyNames().stream())
                            .map(name -> name.replaceFirst("\\[\\d+]$", ""))
                            .forEach(name ->
                                    values.add(new Assignment(at, number, name, personal, submitted, compared)));
                }
            }
            return values;
        }

        String key() {
            return ANSWER + number + " " + name;
        }
    }
}
