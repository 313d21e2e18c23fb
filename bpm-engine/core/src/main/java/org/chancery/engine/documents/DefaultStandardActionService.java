package org.chancery.engine.documents;

import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.AlreadyDone;
import org.chancery.engine.api.EngineException.NotFound;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.cases.CaseService.Status;
import org.chancery.engine.api.identity.CommandIdContext;
import org.chancery.engine.api.sla.BusinessCalendar;
import org.chancery.engine.api.sla.SlaPolicy;
import org.chancery.engine.api.task.StandardAction;
import org.chancery.engine.api.task.StandardActionService;
import org.chancery.engine.documents.CommentStore.EncryptedText;
import org.chancery.engine.persistence.CaseHistoryService;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.persistence.SubmittedPersonalData;
import org.chancery.engine.persistence.TaskRequestRepository;
import org.chancery.engine.persistence.TaskRequestRepository.TaskRequest;
import org.chancery.engine.sla.CaseSlaClock;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.cases.CaseExtension;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.engine.task.DefaultUserTaskService;
import org.chancery.engine.task.OwnCaseCheck;
import org.chancery.engine.task.TaskReturner;
import org.chancery.engine.task.UserTaskPermissions;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.persistence.entity.TaskEntity;

/** Implements the standard actions. Each text is a comment, so mentions tell the colleagues concerned. */
public final class DefaultStandardActionService implements StandardActionService {

    /** The applicant's time to answer, unless the legal clock's pause determines it. */
    private static final SlaPolicy.Days ANSWER_PERIOD = SlaPolicy.Days.working(10);

    private static final Duration ANSWER_PERIOD_WITHOUT_CALENDAR = Duration.ofDays(14);

    private final DocumentContext context;
    private final CommentStore comments;
    private final AnswerCorrector corrector;
    private final DefaultUserTaskService tasks;
    private final Optional<BusinessCalendar> calendar;

    DefaultStandardActionService(
            DocumentContext context,
            CommentStore comments,
            AnswerCorrector corrector,
            DefaultUserTaskService tasks,
            Optional<BusinessCalendar> calendar) {
        this.context = context;
        this.comments = comments;
        this.corrector = corrector;
        this.tasks = tasks;
        this.calendar = calendar;
    }

    @Override
    public Options options(Actor actor, String taskId) {
        return tasks.read(actor, taskId, (connection, task) -> {
            UserTaskPermissions.of(task, actor).requireWorkScope();
            return findCase(connection, task)
                    .flatMap(file -> context.findViewer(connection, actor, file.number()))
                    .filter(CaseViewer::staff)
                    .map(viewer -> readOptions(connection, viewer, task))
                    .orElse(new Options(Set.of(), List.of(), List.of()));
        });
    }

    private Options readOptions(Connection connection, CaseViewer viewer, TaskEntity task) {
        Set<StandardAction> actions = findActions(connection, viewer, task);
        List<String> targets = actions.contains(StandardAction.SEND_BACK)
                ? new TaskReturner(task, context.models().files()).findTargets()
                : List.of();
        if (targets.isEmpty()) {
            actions.remove(StandardAction.SEND_BACK);
        }
        return new Options(
                actions,
                targets,
                new TaskRequestRepository(connection)
                        .findByTask(task.getId()).stream()
                                .map(request -> toRequest(connection, viewer, request))
                                .toList());
    }

    private Set<StandardAction> findActions(Connection connection, CaseViewer viewer, TaskEntity task) {
        Set<StandardAction> actions = EnumSet.noneOf(StandardAction.class);
        if (!isAssignee(viewer.actor(), task)) {
            return actions;
        }
        actions.addAll(allowedAt(task.getProcessDefinitionId(), task.getTaskDefinitionKey()));
        TaskRequestRepository requests = new TaskRequestRepository(connection);
        CaseEntity file = viewer.file();
        // All defects must be named at once (行政许可法 Art 32), so a task has one open request at a time.
        boolean waiting = requests.findByTask(task.getId()).stream().anyMatch(one -> one.awaitsApplicant(now()));
        long asked = requests.findByCase(file.number()).stream()
                .filter(request ->
                        request.kind() == Kind.APPLICANT && request.element().equals(task.getTaskDefinitionKey()))
                .count();
        if (waiting || asked >= MAX_APPLICANT_REQUESTS || file.isExOfficio()) {
            actions.remove(StandardAction.REQUEST);
        }
        if (waiting || file.status() != Status.OPEN && file.status() != Status.SUPPLEMENT_ASKED) {
            actions.remove(StandardAction.SEND_BACK);
        }
        if (file.isExOfficio()) {
            actions.remove(StandardAction.MESSAGE);
        }
        return actions;
    }

    private static boolean isAssignee(Actor actor, TaskEntity task) {
        UserTaskPermissions permissions = UserTaskPermissions.of(task, actor);
        return !task.isSuspended()
                && permissions.canClaim()
                && permissions.assignment().isAssignedTo(actor);
    }

    private Set<StandardAction> allowedAt(String definitionId, String element) {
        return context.models()
                .files()
                .process(definitionId)
                .steps()
                .get(element)
                .standardActions();
    }

    /** What a command on a task works with. The case is locked. */
    private record TaskCommand(Connection connection, CaseViewer author, TaskEntity task, EncryptedText text) {}

    private void execute(
            Actor actor, String taskId, StandardAction action, String text, Consumer<TaskCommand> command) {
        String number = tasks.read(actor, taskId, (connection, task) -> requireCaseNumber(connection, task));
        EncryptedText encrypted = comments.encrypt(actor, number, text, Set.of(), CaseViewer::requireStaff);
        CommandIdContext.runWith(encrypted.commandId(), () -> {
            tasks.update(actor, taskId, (connection, task) -> {
                CaseViewer author = context.lockCase(connection, actor, number).requireStaff();
                require(findActions(connection, author, task).contains(action), "task.action-unavailable");
                touch(task);
                command.accept(new TaskCommand(connection, author, task, encrypted));
            });
            return number;
        });
    }

    /** Forces a conflict with a transaction that completes or reassigns the task meanwhile. */
    private static void touch(TaskEntity task) {
        Context.getCommandContext().getDbEntityManager().forceUpdate(task);
    }

    @Override
    public void askApplicant(Actor actor, String taskId, String text) {
        execute(actor, taskId, StandardAction.REQUEST, text, command -> {
            CaseEntity file = command.author().file();
            boolean firstOfStep = new TaskRequestRepository(command.connection())
                    .findByCase(file.number()).stream()
                            .noneMatch(request -> request.kind() == Kind.APPLICANT
                                    && request.element().equals(command.task().getTaskDefinitionKey()));
            Optional<Instant> pausedUntil =
                    firstOfStep ? clockOf(command.connection(), file).pauseForApplicant(calendar) : Optional.empty();
            Instant due = pausedUntil
                    .or(() -> calendar.map(days -> days.deadline(now(), ANSWER_PERIOD, List.of())))
                    .orElse(now().plus(ANSWER_PERIOD_WITHOUT_CALENDAR));
            comments.insertShared(
                    command.connection(), command.author(), command.text(), actor.organisation(), Set.of());
            open(command, Kind.APPLICANT, file.applicant(), Optional.of(due));
            announceChange(file);
        });
    }

    @Override
    public void askColleague(Actor actor, String taskId, Actor colleague, boolean forApproval, String text) {
        execute(actor, taskId, StandardAction.CONSULT, text, command -> {
            CaseEntity file = command.author().file();
            require(
                    !colleague.personId().equals(actor.personId())
                            && DocumentContext.isStaff(command.connection(), colleague, file)
                            && !OwnCaseCheck.isOwnCase(command.connection(), file, colleague.personId())
                            && !OwnCaseCheck.isRecused(command.connection(), file.number(), colleague.personId()),
                    "task.colleague-ineligible");
            comments.insert(
                    command.connection(),
                    command.author(),
                    command.text(),
                    actor.organisation(),
                    Set.of(colleague.personId()));
            open(command, forApproval ? Kind.APPROVAL : Kind.OPINION, colleague.personId(), Optional.empty());
        });
    }

    private void open(TaskCommand command, Kind kind, String to, Optional<Instant> due) {
        TaskEntity task = command.task();
        store(command, task.getId(), task.getTaskDefinitionKey(), kind, to, due);
        record(
                command.connection(),
                task,
                "request-opened",
                command.text().id(),
                event -> event.with("kind", kind.name())
                        .withPerson("to", to)
                        .with("due", due.map(Instant::toString).orElse(null)));
    }

    private void store(
            TaskCommand command, String taskId, String element, Kind kind, String to, Optional<Instant> due) {
        State state = kind == Kind.REWORK ? State.ANSWERED : State.OPEN;
        new TaskRequestRepository(command.connection())
                .add(
                        command.author().caseNumber(),
                        new TaskRequest(
                                command.text().id(),
                                taskId,
                                element,
                                kind,
                                state,
                                to,
                                now(),
                                due,
                                Optional.empty(),
                                Optional.empty(),
                                List.of()));
    }

    @Override
    public void sendBack(Actor actor, String taskId, String element, String reason) {
        execute(actor, taskId, StandardAction.SEND_BACK, reason, command -> {
            TaskReturner returner =
                    new TaskReturner(command.task(), context.models().files());
            require(returner.findTargets().contains(element), "task.action-unavailable");
            Set<String> earlier =
                    CaseHistoryService.findPerformers(
                                    command.connection(),
                                    command.author().file().rootId())
                            .stream()
                            .filter(done -> done.element().equals(element)
                                    && !done.person().equals(actor.personId()))
                            .map(CaseHistoryService.TaskPerformer::person)
                            .collect(Collectors.toSet());
            comments.insert(command.connection(), command.author(), command.text(), actor.organisation(), earlier);
            returner.sendBack(command.connection(), element)
                    .ifPresent(newTask -> store(command, newTask, element, Kind.REWORK, "", Optional.empty()));
        });
    }

    @Override
    public void withdrawRequest(Actor actor, String taskId, String requestId) {
        tasks.update(actor, taskId, (connection, task) -> {
            CaseViewer viewer = context.lockCase(connection, actor, requireCaseNumber(connection, task));
            require(viewer.staff() && isAssignee(actor, task), "task.action-unavailable");
            TaskRequest request = requireOpen(new TaskRequestRepository(connection).findByTask(taskId), requestId);
            close(connection, viewer.file(), request, State.WITHDRAWN, Optional.empty(), List.of());
        });
    }

    @Override
    public void answer(Actor actor, String caseNumber, String requestId, State result, String text) {
        answer(actor, caseNumber, requestId, result, text, Map.of());
    }

    @Override
    public void answerWithCorrections(
            Actor actor, String caseNumber, String requestId, String text, Map<String, String> corrections) {
        answer(actor, caseNumber, requestId, State.ANSWERED, text, corrections);
    }

    /** Returns what {@link #answerWithCorrections} would store, and changes nothing. */
    public SubmittedPersonalData previewCorrections(Actor actor, String caseNumber, Map<String, String> corrections) {
        return context.transactions()
                .run(connection -> corrector.preview(
                        connection, context.requireViewer(connection, actor, caseNumber), corrections));
    }

    private void answer(
            Actor actor,
            String caseNumber,
            String requestId,
            State result,
            String text,
            Map<String, String> corrections) {
        write(actor, caseNumber, text, (connection, encrypted) -> {
            CaseViewer author = context.lockCase(connection, actor, caseNumber);
            TaskRequest request = requireOpen(findRequestsTo(connection, author), requestId);
            require(
                    request.kind() == Kind.APPROVAL
                            ? result == State.APPROVED || result == State.REJECTED
                            : result == State.ANSWERED,
                    "task.action-unavailable");
            CommentStore.Author asker = comments.getAuthor(connection, caseNumber, requestId);
            if (request.kind() == Kind.APPLICANT) {
                comments.insertShared(connection, author, encrypted, asker.organisation(), Set.of(asker.personId()));
            } else {
                comments.insert(connection, author, encrypted, actor.organisation(), Set.of(asker.personId()));
            }
            List<String> corrected = corrections.keySet().stream().sorted().toList();
            if (!corrected.isEmpty()) {
                require(allowsCorrections(connection, request), "task.answer-final");
                corrector.correct(connection, author, corrections);
                new TaskRequestRepository(connection).setCorrected(caseNumber, requestId, corrected);
            }
            close(connection, author.file(), request, result, Optional.of(encrypted.id()), corrected);
        });
    }

    /** A colleague who was asked may have relied on the answers. */
    private static boolean allowsCorrections(Connection connection, TaskRequest request) {
        return new TaskRequestRepository(connection)
                .findByTask(request.taskId()).stream().allMatch(any -> any.kind() == Kind.APPLICANT);
    }

    private void close(
            Connection connection,
            CaseEntity file,
            TaskRequest request,
            State result,
            Optional<String> answerId,
            List<String> corrected) {
        TaskEntity task = Context.getCommandContext().getTaskManager().findTaskById(request.taskId());
        touch(task);
        new TaskRequestRepository(connection).close(file.number(), request.id(), result, now(), answerId);
        record(
                connection,
                task,
                "request-closed",
                request.id(),
                event -> event.with("result", result.name()).with("corrected", corrected.isEmpty() ? null : corrected));
        if (request.kind() == Kind.APPLICANT) {
            clockOf(connection, file).resumeAfterAnswer(calendar);
            announceChange(file);
        }
    }

    private TaskRequest requireOpen(List<TaskRequest> requests, String id) {
        return requests.stream()
                .filter(request -> request.id().equals(id) && request.state(now()) == State.OPEN)
                .findFirst()
                .orElseThrow(() -> new AlreadyDone("task.request-closed", Map.of()));
    }

    private List<TaskRequest> findRequestsTo(Connection connection, CaseViewer viewer) {
        return new TaskRequestRepository(connection)
                .findOfOpenTasks(viewer.caseNumber()).stream()
                        .filter(request -> viewer.is(request.to()) && request.state(now()) == State.OPEN)
                        .filter(request -> request.kind() == Kind.APPLICANT || viewer.staff())
                        .toList();
    }

    @Override
    public Correspondence correspondence(Actor actor, String caseNumber) {
        return context.transactions().run(connection -> {
            CaseViewer viewer = context.requireViewer(connection, actor, caseNumber);
            List<TaskRequest> requests = findRequestsTo(connection, viewer);
            boolean correctable = requests.stream().anyMatch(request -> allowsCorrections(connection, request));
            return new Correspondence(
                    requests.stream()
                            .map(request -> toRequest(connection, viewer, request))
                            .toList(),
                    comments.listShared(connection, viewer),
                    canSendMessage(connection, viewer),
                    correctable ? corrector.findCorrectable(connection, viewer) : List.of());
        });
    }

    /** The applicant can write while any open task allows messages, and staff while one of their own does. */
    private boolean canSendMessage(Connection connection, CaseViewer viewer) {
        if (viewer.isApplicant()) {
            return findOpenTasks(connection, viewer.file()).stream().anyMatch(OpenTask::allowsMessages);
        }
        return viewer.staff()
                && !viewer.file().isExOfficio()
                && tasks.inbox(viewer.actor(), viewer.caseNumber()).stream()
                        .anyMatch(task ->
                                allowedAt(task.definitionId(), task.element()).contains(StandardAction.MESSAGE));
    }

    private record OpenTask(boolean allowsMessages, Optional<String> assignee) {}

    private List<OpenTask> findOpenTasks(Connection connection, CaseEntity file) {
        return Jdbc.query(
                connection,
                "select t.PROC_DEF_ID_, t.TASK_DEF_KEY_, t.ASSIGNEE_ from ACT_RU_TASK t"
                        + " join ACT_RU_EXECUTION p on p.ID_ = t.PROC_INST_ID_ where p.ROOT_PROC_INST_ID_ = ?",
                row -> new OpenTask(
                        allowedAt(row.getString(1), row.getString(2)).contains(StandardAction.MESSAGE),
                        Optional.ofNullable(row.getString(3))),
                file.rootId());
    }

    @Override
    public void sendMessage(Actor actor, String caseNumber, String office, String text) {
        write(actor, caseNumber, text, (connection, encrypted) -> {
            CaseViewer author = context.lockCase(connection, actor, caseNumber);
            require(canSendMessage(connection, author), "task.no-messages");
            if (author.isApplicant()) {
                sendToOffice(connection, author, office, encrypted);
            } else {
                comments.insertShared(connection, author, encrypted, actor.organisation(), Set.of());
                CaseExtension.installed().forEach(module -> module.onMessageToApplicant(caseNumber, context.clock()));
            }
            CaseEventRecorder events =
                    new CaseEventRecorder(connection, author.file().rootId());
            events.add(events.newTransition("message-posted"));
        });
    }

    /** Tells whoever wrote last for the office. A message for all the case's staff is announced to its assignees. */
    private void sendToOffice(Connection connection, CaseViewer applicant, String office, EncryptedText text) {
        Optional<CommentStore.Author> last = comments.findLastCorrespondent(connection, applicant.file(), office);
        require(office.isEmpty() || last.isPresent(), "task.no-messages");
        Set<String> mentioned = last.map(author -> Set.of(author.personId()))
                .orElseGet(() -> findOpenTasks(connection, applicant.file()).stream()
                        .filter(OpenTask::allowsMessages)
                        .flatMap(task -> task.assignee().stream())
                        .collect(Collectors.toSet()));
        comments.insertShared(connection, applicant, text, office, mentioned);
    }

    private void write(Actor actor, String number, String text, BiConsumer<Connection, EncryptedText> command) {
        EncryptedText encrypted = comments.encrypt(actor, number, text, Set.of(), CaseViewer::requireOpen);
        context.runAs(actor, encrypted.commandId(), connection -> command.accept(connection, encrypted));
    }

    private Request toRequest(Connection connection, CaseViewer viewer, TaskRequest request) {
        return new Request(
                request.id(),
                request.kind(),
                request.state(now()),
                viewer.identify(request.to()),
                request.due(),
                comments.get(connection, viewer, request.id()),
                request.answerId().map(id -> comments.get(connection, viewer, id)),
                corrector.labels(viewer.file(), request.corrected()));
    }

    private static void record(
            Connection connection,
            TaskEntity task,
            String type,
            String requestId,
            UnaryOperator<BusinessTransition> members) {
        CaseEventRecorder events =
                new CaseEventRecorder(connection, task.getExecution().getRootProcessInstanceId());
        events.add(members.apply(events.newTransition(type)
                .atElement(task.getTaskDefinitionKey())
                .withInstance(task.getExecution().getActivityInstanceId())
                .with("request", requestId)));
    }

    private CaseSlaClock clockOf(Connection connection, CaseEntity file) {
        return new CaseSlaClock(connection, file.number(), file.rootId(), now());
    }

    private void announceChange(CaseEntity file) {
        CaseExtension.installed().forEach(module -> module.onCaseChanged(file.number(), context.clock()));
    }

    private static Optional<CaseEntity> findCase(Connection connection, TaskEntity task) {
        return new CaseRepository(connection).findByRoot(task.getExecution().getRootProcessInstanceId());
    }

    private static String requireCaseNumber(Connection connection, TaskEntity task) {
        return findCase(connection, task)
                .orElseThrow(() -> new NotFound("task", task.getId()))
                .number();
    }

    private Instant now() {
        return context.clock().instant().truncatedTo(ChronoUnit.MILLIS);
    }

    private static void require(boolean condition, String code) {
        if (!condition) {
            throw new NotPermitted(code, Map.of());
        }
    }
}
