package org.chancery.engine.validation;

import static org.chancery.engine.spi.conformance.InvalidRecordException.require;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.conformance.CommitConformance;
import org.chancery.engine.conformance.ModelElement;
import org.chancery.engine.gate.OpenedRecord;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.spi.conformance.InvalidRecordException;
import org.chancery.engine.spi.conformance.RowChange;
import org.chancery.engine.spi.record.ParsedTransition;
import org.chancery.engine.spi.record.RecordDigests;
import org.chancery.ledger.CommittedValue;
import org.chancery.ledger.Violation.Rule;
import tools.jackson.databind.JsonNode;

/**
 * Compares the rows of one case with the record's events, which the checker compares with the model. This limits the
 * organisation that owns the case, since no other can write those rows. Not thread-safe.
 */
final class CaseRowRules {
    /** The tables whose rows say where a case stands. */
    private static final List<String> STATE_TABLES = List.of(
            "CH_CASE",
            "CH_FIELD",
            "CH_TASK_REQUEST",
            "ACT_RU_EXECUTION",
            "ACT_RU_TASK",
            "ACT_RU_IDENTITYLINK",
            "ACT_RU_JOB",
            "ACT_RU_VARIABLE");
    /** The events that name the applicant of a case that someone else has opened. */
    private static final Set<String> OPENED_FOR = Set.of("filed-on-behalf", "reopened", "message-received");

    static final String LOOP_BODY = "#multiInstanceBody";

    private final OpenedRecord record;
    private final RowValidator rows;
    private final CommitConformance models;
    private final String number;
    private final byte[] salt;
    private final List<ParsedTransition> events;
    /** The elements of the activities that the record leaves open, by tag. */
    private final Map<String, ParsedTransition> started = new HashMap<>();
    /** The same for those that an earlier record has started, and this one ends. */
    private final Map<String, ParsedTransition> ended = new HashMap<>();

    private CaseRowRules(OpenedRecord record, RowValidator rows, CommitConformance models, String number, byte[] salt) {
        this.record = record;
        this.rows = rows;
        this.models = models;
        this.number = number;
        this.salt = salt;
        events = record.transitions().stream()
                .filter(event -> rows.caseNumber(event).equals(number))
                .toList();
        for (ParsedTransition event : events) {
            String tag = event.text("instance");
            if (event.type().equals("started")) {
                started.put(tag, event);
            } else if (event.type().matches("completed|cancelled")
                    && (!tag.isEmpty()
                            || event.text("element").equals(event.inherited("process"))) // or it never started
                    && started.remove(tag) == null) {
                ended.put(tag, event);
            }
        }
    }

    /** Checks each case that the record names or whose rows it changes. The events of a repair do not state all its rows. */
    static void check(
            OpenedRecord record,
            List<CommittedValue> values,
            RowValidator rows,
            RecordIndex index,
            CommitConformance models,
            Set<String> repaired)
            throws InvalidRecordException {
        Set<String> numbers = new TreeSet<>(record.part().cases());
        STATE_TABLES.forEach(table -> rows.changedRows(table).forEach(row -> numbers.add(row.owner.caseNumber())));
        record.part()
                .history()
                .keySet()
                .forEach(root ->
                        rows.find("CH_CASE_SALT", root).after().ifPresent(salt -> numbers.add(salt.text("NUMBER_"))));
        numbers.remove("");
        checkAppeals(record, rows, index);
        for (String number : numbers) {
            CaseRowRules rules = new CaseRowRules(
                    record, rows, models, number, index.findSalt(record, number).orElseThrow());
            rules.checkCase();
            rules.checkRequests();
            if (repaired.contains(number)) {
                continue;
            }
            rules.checkDefinitions();
            rules.checkTasks();
            rules.checkTaskHistory();
            rules.checkTokens();
            rules.checkTimers();
            new CaseValueRules(record, rules, index).check(values);
        }
    }

    /** The owner of the original believes an upheld appeal, and opens a new case. */
    private static void checkAppeals(OpenedRecord record, RowValidator rows, RecordIndex index)
            throws InvalidRecordException {
        for (RowChange link : rows.changes("CH_APPEAL")) {
            RowChange appeal = rows.find("CH_CASE", link.row().text("APPEAL_"));
            boolean isLodged = appeal.isInsert()
                    && rows.find("CH_CASE", link.row().text("ORIGINAL_")).before().stream()
                            .anyMatch(original -> original.text("APPLICANT_")
                                    .equals(appeal.row().text("APPLICANT_")))
                    && record.transitions().stream()
                            .filter(event -> event.type().equals("started")
                                    && rows.caseNumber(event).equals(link.row().text("APPEAL_")))
                            .limit(1)
                            .anyMatch(start -> index.reviewsAppeals(start.inherited("model")));
            require(
                    link.isInsert()
                            ? isLodged
                            : !link.isDelete()
                                    && !link.updates("ORIGINAL_", "ATTEMPT_")
                                    && link.before()
                                            .orElseThrow()
                                            .text("NEW_CASE_")
                                            .isEmpty()
                                    && isSameService(
                                            rows,
                                            link.row().text("ORIGINAL_"),
                                            link.row().text("NEW_CASE_")),
                    Rule.ROWS,
                    "it has an appeal that nobody has lodged");
        }
    }

    private static boolean isSameService(RowValidator rows, String original, String next) {
        RowChange.Row first = rows.find("CH_CASE", original).row();
        return rows.find("CH_CASE", next).after().stream()
                .anyMatch(second -> Stream.of("SERVICE_", "APPLICANT_")
                        .allMatch(column -> first.text(column).equals(second.text(column))));
    }

    /** Returns whether the activity instance or process with this tag is open after the record. */
    boolean isOpen(String tag) {
        return started.containsKey(tag) || !ended.containsKey(tag) && rows.wasOpen(number, tag);
    }

    String number() {
        return number;
    }

    List<ParsedTransition> events() {
        return events;
    }

    Set<String> findFormsAfter(ParsedTransition inProcess, String element) {
        return models.findFormsAfter(inProcess.inherited("model"), inProcess.inherited("process"), element);
    }

    RowValidator rows() {
        return rows;
    }

    List<RowChange> changes(String table) {
        return rows.changedRows(table).stream()
                .filter(row -> row.owner.caseNumber().equals(number))
                .map(RowChangeSet.Entry::toChange)
                .toList();
    }

    Optional<ModelElement> findElement(ParsedTransition event) {
        return findElement(event, event.text("element"));
    }

    Optional<ModelElement> findElement(ParsedTransition inProcess, String element) {
        return models.findElement(inProcess.inherited("model"), inProcess.inherited("process"), element);
    }

    boolean has(String types) {
        return events.stream().anyMatch(event -> event.type().matches(types));
    }

    /** Its service decides who owns the case, so it must be the process that the case runs. */
    private void checkCase() throws InvalidRecordException {
        RowChange file = rows.find("CH_CASE", number);
        Optional<ParsedTransition> start = events.stream()
                .filter(event ->
                        event.type().equals("started") && !event.members().has("instance"))
                .findFirst();
        require(
                !file.isDelete() && file.isInsert() == start.isPresent(),
                Rule.ROWS,
                "its case's row and its start differ");
        RowChange.Row row = file.row();
        if (file.isInsert()) {
            List<ParsedTransition> openings = events.stream()
                    .filter(event ->
                            OPENED_FOR.contains(event.type()) && event.members().has("for"))
                    .toList();
            // The checker takes the applicant from a message only if it says that it opens the case.
            require(
                    openings.size() <= 1
                            && openings.stream()
                                    .allMatch(event -> !event.type().equals("message-received")
                                            || event.members().has("opens"))
                            && (!has("filed-on-behalf")
                                    || record.part().actor().equals(Optional.of(row.text("FILED_BY_")))),
                    Rule.ROWS,
                    "it does not say clearly who has applied");
            String applicant = openings.isEmpty()
                    ? record.actor("key")
                    : openings.getFirst().text("for");
            require(
                    row.text("SERVICE_").equals(start.orElseThrow().inherited("process"))
                            && isDefinitionOf(row.text("DEFINITION_ID_"), start.orElseThrow())
                            && (row.text("APPLICANT_").equals(Actor.NO_APPLICANT)
                                    || RecordDigests.personKey(salt, row.text("APPLICANT_"))
                                            .equals(applicant)),
                    Rule.ROWS,
                    "its case has another service or applicant than its events");
            for (ParsedTransition event : events) {
                if (event.type().matches("reopened|message-received")
                        && event.members().has("for")) {
                    require(
                            findOrigins(event)
                                    .anyMatch(
                                            origin -> origin.text("APPLICANT_").equals(row.text("APPLICANT_"))
                                                    && origin.text("FILED_BY_").equals(row.text("FILED_BY_"))),
                            Rule.AUTHORITY,
                            "it opens a case for someone who has not applied");
                }
            }
        }
        require(
                !file.updates("SERVICE_", "APPLICANT_", "ORG_", "ROOT_ID_", "STARTED_AT_", "FILED_BY_")
                        && (!file.updates("DEFINITION_ID_") || has("migrated")),
                Rule.ROWS,
                "it changes whose case it is");
        String status = events.stream()
                .filter(event -> event.type().equals("status"))
                .map(event -> event.members().at("/facts/status").asString(""))
                .reduce((_, last) -> last)
                .orElse(file.before().map(old -> old.text("STATUS_")).orElse("OPEN"));
        boolean ends = ended.containsKey("") || start.isPresent() && !started.containsKey("");
        require(
                row.text("STATUS_").equals(status)
                        && ends == (file.isInsert() ? row.get("ENDED_AT_") != null : file.updates("ENDED_AT_")),
                Rule.ROWS,
                "its case has another status or end than its events");
    }

    private boolean isDefinitionOf(String id, ParsedTransition event) {
        JsonNode model = event.members().has("process") ? event.members() : event.header();
        return rows.find("ACT_RE_PROCDEF", id).after().stream()
                .anyMatch(definition -> definition.text("KEY_").equals(event.inherited("process"))
                        && definition.number("VERSION_")
                                == model.path("version").asLong(0));
    }

    /** A guest's node takes the form that it shows from the task's definition. */
    private void checkDefinitions() throws InvalidRecordException {
        for (RowChange execution : changes("ACT_RU_EXECUTION")) {
            RowChange.Row row = execution.row();
            String definition = row.text("PROC_DEF_ID_");
            require(
                    !execution.isInsert()
                            || (row.text("ID_").equals(row.text("PROC_INST_ID_"))
                                    ? events.stream()
                                            .anyMatch(event ->
                                                    event.type().equals("started") && isDefinitionOf(definition, event))
                                    : definition.equals(rows.find("ACT_RU_EXECUTION", row.text("PROC_INST_ID_"))
                                            .row()
                                            .text("PROC_DEF_ID_"))),
                    Rule.ROWS,
                    "its token is in another process than its events");
        }
        for (RowChange task : changes("ACT_RU_TASK")) {
            if (task.isInsert() || task.updates("EXECUTION_ID_")) {
                RowChange.Row token = rows.find("ACT_RU_EXECUTION", task.row().text("EXECUTION_ID_"))
                        .row();
                require(
                        token.text("PROC_DEF_ID_").equals(task.row().text("PROC_DEF_ID_"))
                                && (task.isInsert()
                                        || token.text("ACT_ID_")
                                                .equals(task.row().text("TASK_DEF_KEY_"))),
                        Rule.ROWS,
                        "its tasks differ from its tokens");
            }
        }
    }

    /** Screens take from the history who has completed a task. */
    private void checkTaskHistory() throws InvalidRecordException {
        List<RowImage> images = history("ACT_HI_TASKINST");
        Set<Object> completed = images.stream()
                .filter(row -> "completed".equals(row.value("DELETE_REASON_")))
                .map(row -> row.key()[0])
                .collect(Collectors.toSet());
        Map<Object, Object> assignees = new HashMap<>();
        Set<Object> open = new HashSet<>();
        changes("ACT_RU_TASK").forEach(task -> open.add(task.row().text("ID_")));
        for (RowImage row : images) {
            Object id = row.key()[0];
            if (row.change() == RowImage.Change.INSERT && !completed.contains(id)) {
                open.add(id); // it may end in the same record
            }
            require(
                    row.change() != RowImage.Change.DELETE && open.contains(id),
                    Rule.ROWS,
                    "it rewrites the history of a task");
            assignees.put(id, Objects.requireNonNullElse(row.value("ASSIGNEE_"), assignees.getOrDefault(id, "")));
        }
        require(
                completed.stream()
                        .allMatch(id ->
                                record.actor("key").equals(RecordDigests.personKey(salt, (String) assignees.get(id)))),
                Rule.ROWS,
                "its history says that someone else has done a task");
    }

    /** Returns the record's changes to one table of the case's history. */
    List<RowImage> history(String table) {
        return record
                .part()
                .history()
                .getOrDefault(rows.find("CH_CASE", number).row().text("ROOT_ID_"), List.of())
                .stream()
                .filter(row -> row.table().name().equals(table))
                .toList();
    }

    /** Screens show an approval from its row. */
    private void checkRequests() throws InvalidRecordException {
        for (RowChange request : changes("CH_TASK_REQUEST")) {
            RowChange.Row row = request.row();
            Stream<ParsedTransition> own =
                    events.stream().filter(event -> event.text("request").equals(row.text("ID_")));
            boolean stated;
            if (request.isInsert()) {
                stated = row.text("KIND_").equals("REWORK")
                        ? has("sent-back") && row.text("TO_").isEmpty()
                        : row.text("STATE_").equals("OPEN")
                                && own.anyMatch(event -> event.type().equals("request-opened")
                                        && event.text("kind").equals(row.text("KIND_"))
                                        && event.text("to").equals(RecordDigests.personKey(salt, row.text("TO_"))));
            } else {
                stated = !request.isDelete()
                        && !request.updates("ID_", "TASK_ID_", "ELEMENT_", "KIND_", "TO_", "DUE_AT_")
                        && own.anyMatch(event -> event.type().equals("request-closed")
                                && event.text("result").equals(row.text("STATE_")));
            }
            require(stated, Rule.ROWS, "its requests differ from its events");
        }
    }

    private void checkTasks() throws InvalidRecordException {
        Map<String, String> inserted = new HashMap<>();
        Map<String, String> deleted = new HashMap<>();
        for (RowChange task : changes("ACT_RU_TASK")) {
            require(
                    !task.updates("TASK_DEF_KEY_", "PROC_INST_ID_", "PROC_DEF_ID_"),
                    Rule.ROWS,
                    "it turns a task into another");
            require(
                    !task.updates("ASSIGNEE_") || has("claimed|assigned|released|delegated|stood-in|party-joined"),
                    Rule.ROWS,
                    "it reassigns a task without saying so");
            if (task.isInsert() || task.isDelete()) {
                RowChange execution = rows.find("ACT_RU_EXECUTION", task.row().text("EXECUTION_ID_"));
                RowChange.Row token = (task.isInsert() ? execution.after() : execution.before()).orElseThrow();
                String tag = tagOf(token);
                require(
                        token.text("ACT_ID_").equals(task.row().text("TASK_DEF_KEY_")),
                        Rule.ROWS,
                        "its tasks differ from its tokens");
                require(
                        (task.isInsert() ? inserted : deleted)
                                        .put(tag, task.row().text("TASK_DEF_KEY_"))
                                == null,
                        Rule.ROWS,
                        "it has two tasks for one step");
            }
        }
        require(
                inserted.equals(userTasks(started)) && deleted.equals(userTasks(ended)),
                Rule.ROWS,
                "its tasks differ from its events");
        for (RowChange link : changes("ACT_RU_IDENTITYLINK")) {
            RowChange task = rows.find("ACT_RU_TASK", link.row().text("TASK_ID_"));
            require(
                    link.isDelete() ? task.isDelete() : task.isInsert() && isCandidate(link.row(), task.row()),
                    Rule.ROWS,
                    "it offers a task to another group than the model");
        }
    }

    private Map<String, String> userTasks(Map<String, ParsedTransition> activities) {
        return activities.entrySet().stream()
                .filter(activity -> findElement(activity.getValue())
                        .filter(ModelElement::isUserTask)
                        .isPresent())
                .collect(Collectors.toMap(
                        Map.Entry::getKey, activity -> activity.getValue().text("element")));
    }

    /** A variable may narrow a group, such as {@code council} to {@code council-tax}. */
    private boolean isCandidate(RowChange.Row link, RowChange.Row task) {
        String tag =
                tagOf(rows.find("ACT_RU_EXECUTION", task.text("EXECUTION_ID_")).row());
        Set<String> groups = findElement(started.get(tag)).orElseThrow().groups();
        return groups.isEmpty()
                || groups.stream().anyMatch(group -> (link.text("GROUP_ID_") + "-").startsWith(group + "-"));
    }

    /** Returns whether the record takes a token from the instance, element and process that the event names. */
    boolean hadToken(ParsedTransition event) {
        return changes("ACT_RU_EXECUTION").stream()
                .flatMap(execution -> execution.before().stream())
                .anyMatch(token -> tagOf(token).equals(event.text("instance"))
                        && token.text("ACT_ID_").equals(event.text("element"))
                        && rows.find("ACT_RE_PROCDEF", token.text("PROC_DEF_ID_"))
                                .row()
                                .text("KEY_")
                                .equals(event.inherited("process")));
    }

    private String tagOf(RowChange.Row execution) {
        return RecordDigests.activityTag(salt, execution.text("ACT_INST_ID_"));
    }

    /** A token is an execution in an activity instance. The engine moves tokens between executions when branches join. */
    private void checkTokens() throws InvalidRecordException {
        Map<String, String> before = new HashMap<>();
        Map<String, String> after = new HashMap<>();
        for (RowChange execution : changes("ACT_RU_EXECUTION")) {
            require(
                    !execution.updates("PROC_INST_ID_", "PROC_DEF_ID_", "ROOT_PROC_INST_ID_", "BUSINESS_KEY_"),
                    Rule.ROWS,
                    "it moves a token to another process");
            execution.before().filter(this::isToken).ifPresent(row -> before.put(tagOf(row), row.text("ACT_ID_")));
            execution.after().filter(this::isToken).ifPresent(row -> after.put(tagOf(row), row.text("ACT_ID_")));
        }
        for (Map.Entry<String, String> token : after.entrySet()) {
            String element = Optional.ofNullable(started.get(token.getKey()))
                    .map(start -> start.text("element"))
                    .orElse(before.get(token.getKey()));
            require(
                    token.getValue().equals(element) && !ended.containsKey(token.getKey()),
                    Rule.ROWS,
                    "it has a token that no event explains");
        }
        for (String tag : before.keySet()) {
            require(after.containsKey(tag) || ended.containsKey(tag), Rule.ROWS, "it drops a token without an event");
        }
    }

    /** The executions of a subprocess outlive it while it can be compensated. The steps within it are checked. */
    private boolean isToken(RowChange.Row execution) {
        return !execution.text("ACT_ID_").isEmpty()
                && execution.text("ACT_INST_ID_").startsWith(execution.text("ACT_ID_") + ":")
                && !execution.text("ACT_ID_").endsWith(LOOP_BODY)
                && !Boolean.TRUE.equals(execution.get("IS_EVENT_SCOPE_"))
                && !isElement(execution.text("ACT_ID_"), ModelElement::isSubprocess);
    }

    private boolean isElement(String id, Predicate<ModelElement> test) {
        return events.stream()
                .anyMatch(event -> findElement(event, id).filter(test).isPresent());
    }

    /** The checker rejects a timer that fires early, whatever its row says. */
    private void checkTimers() throws InvalidRecordException {
        Set<String> inserted = new HashSet<>();
        for (RowChange job : changes("ACT_RU_JOB")) {
            require(!job.updates("HANDLER_TYPE_", "PROCESS_INSTANCE_ID_"), Rule.ROWS, "it turns a job into another");
            if (!job.row().text("HANDLER_TYPE_").startsWith("timer-")) {
                continue;
            }
            String element = job.row().text("HANDLER_CFG_").split("\\$")[0];
            if (job.isInsert()) {
                inserted.add(element);
                require(
                        isElement(element, found -> found.isTimer() || found.isSubprocess()) || events.isEmpty(),
                        Rule.ROWS,
                        "it sets a timer that its model does not have");
            }
            require(
                    !job.isDelete() || has("started|passed|completed|cancelled"),
                    Rule.ROWS,
                    "it drops a timer without an event");
            require(
                    !job.updates("DUEDATE_") || has("deadlines|clock-.*|job-failed|incident|retried"),
                    Rule.ROWS,
                    "it moves a timer without an event");
        }
        for (ParsedTransition start : started.values()) {
            require(
                    inserted.contains(start.text("element"))
                            || findElement(start).filter(ModelElement::isTimer).isEmpty(),
                    Rule.ROWS,
                    "it waits for a timer that it does not set");
        }
    }

    /** Returns the case that has sent the message, or whose refusal an appeal has set aside. */
    private Stream<RowChange.Row> findOrigins(ParsedTransition opening) {
        Stream<String> numbers = opening.type().equals("reopened")
                ? rows.changes("CH_APPEAL").stream()
                        .filter(appeal -> appeal.updates("NEW_CASE_")
                                && appeal.row().text("NEW_CASE_").equals(number)
                                && rows.find("CH_CASE", appeal.row().text("APPEAL_"))
                                        .row()
                                        .text("STATUS_")
                                        .equals("GRANTED"))
                        .map(appeal -> appeal.row().text("ORIGINAL_"))
                : rows.find("CH_REGISTER", SystemMapRules.OUTBOX, opening.text("message")).after().stream()
                        .filter(_ -> rows.changes("CH_REGISTER").stream()
                                .anyMatch(taken -> taken.row().text("REGISTER_").equals("message-inbox")
                                        && taken.row().text("KEY_").equals(opening.text("message"))))
                        .map(envelope -> envelope.text("VALUE_").split(" ")[0]);
        return numbers.filter(origin -> !origin.equals(number))
                .flatMap(origin -> rows.find("CH_CASE", origin).after().stream());
    }
}
