package org.chancery.engine.admin;

import java.sql.Connection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.chancery.engine.api.EngineException.AlreadyDone;
import org.chancery.engine.api.EngineException.NotFound;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.admin.ProcessAdminService.Mapping;
import org.chancery.engine.api.admin.ProcessAdminService.Request;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.deployment.OperatonDeploymentTarget;
import org.chancery.engine.model.MigrationAnalyzer;
import org.chancery.engine.model.MigrationAnalyzer.Position;
import org.chancery.engine.model.MigrationAnalyzer.Problem;
import org.chancery.engine.model.MigrationAnalyzer.Token;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.cases.CaseExtension;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.model.ModelStep;
import org.chancery.engine.spi.model.ModelStep.Kind;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.engine.task.CaseStaffReader;
import org.chancery.engine.task.TaskAuthorizationSession;
import org.chancery.ledger.SubjectKeyStore;
import org.operaton.bpm.engine.RuntimeService;
import org.operaton.bpm.engine.impl.bpmn.behavior.ConditionalEventBehavior;
import org.operaton.bpm.engine.impl.persistence.entity.ProcessDefinitionEntity;
import org.operaton.bpm.engine.impl.pvm.process.ActivityImpl;
import org.operaton.bpm.engine.migration.MigratingProcessInstanceValidationException;
import org.operaton.bpm.engine.migration.MigrationInstructionBuilder;
import org.operaton.bpm.engine.migration.MigrationPlan;
import org.operaton.bpm.engine.migration.MigrationPlanBuilder;
import org.operaton.bpm.engine.migration.MigrationPlanValidationException;
import org.operaton.bpm.engine.runtime.EventSubscription;
import org.operaton.bpm.engine.runtime.ProcessInstance;

/**
 * Migrates cases to a newer version of their root process or of a called process, according to
 * {@link MigrationMappingRules}. Timers keep their due dates. A case that could not continue there is refused. A migration
 * is a deviation unless it is approved (ADR 0068). Each call requires a transaction. Not thread-safe.
 */
final class CaseMigrator {

    /** The type of the transition that records a migration. */
    static final String TRANSITION_TYPE = "version-changed";

    private final RunningCaseOperations cases;
    private final DeploymentResourceCache files;
    private final RuntimeService runtime;
    private final Request request;
    private final String from;
    private final String to;
    private final MigrationMappingRules rules;
    private final Map<String, String> mapped;
    private final SubjectKeyStore keys;

    /** Created on first use, because it parses both versions. */
    private MigrationAnalyzer analyzer;

    /** @throws NotPermitted if the target version is not newer or a mapping is not allowed */
    CaseMigrator(
            Connection connection,
            RunningCaseOperations cases,
            DeploymentResourceCache files,
            SubjectKeyStore keys,
            Request request) {
        if (request.to() <= request.from()) { // an older version may lack a mandatory step
            throw new NotPermitted("operation.not-newer", Map.of());
        }
        this.cases = cases;
        this.files = files;
        this.keys = keys;
        this.runtime = cases.engine().getRuntimeService();
        this.request = request;
        this.from = requireDefinition(connection, request.subject(), request.from());
        this.to = requireDefinition(connection, request.subject(), request.to());
        Map<String, String> unchanged = new TreeMap<>();
        runtime.createMigrationPlan(from, to)
                .mapEqualActivities()
                .updateEventTriggers() // needed to include conditional events; only the ids are used
                .build()
                .getInstructions()
                .forEach(one -> unchanged.put(one.getSourceActivityId(), one.getTargetActivityId()));
        this.rules = new MigrationMappingRules(files.process(from), files.process(to), unchanged, request.renamed());
        this.mapped = rules.mapped();
    }

    private static String requireDefinition(Connection connection, String service, int version) {
        return findDefinition(connection, service, version)
                .orElseThrow(() -> new NotFound("definition", service + " " + version));
    }

    static Optional<String> findDefinition(Connection connection, String service, int version) {
        return Jdbc.first(
                connection,
                "select ID_ from ACT_RE_PROCDEF where KEY_ = ? and VERSION_ = ?",
                row -> row.getString(1),
                service,
                version);
    }

    /** Returns the mapping of each element with active cases, ordered by id. */
    List<Mapping> mappings(Connection connection) {
        return countCasesByElement(connection, from).entrySet().stream()
                .map(one -> rules.mapping(one.getKey(), one.getValue()))
                .toList();
    }

    /** Returns the number of cases at each element, by id. */
    static Map<String, Long> countCasesByElement(Connection connection, String definition) {
        Map<String, Long> active = new TreeMap<>();
        Jdbc.query(
                        connection,
                        "select e.ACT_ID_, count(distinct c.NUMBER_) from ACT_RU_EXECUTION e"
                                + " join ACT_RU_EXECUTION p on p.ID_ = e.PROC_INST_ID_" // only this row has the root
                                + " join CH_CASE c on c.ROOT_ID_ = p.ROOT_PROC_INST_ID_ where e.PROC_DEF_ID_ = ?"
                                + " and e.ACT_ID_ is not null and e.IS_EVENT_SCOPE_ = false group by e.ACT_ID_",
                        row -> Map.entry(RunningCaseOperations.modelElementId(row.getString(1)), row.getLong(2)),
                        definition)
                .forEach(one -> active.merge(one.getKey(), one.getValue(), Long::sum));
        return active;
    }

    /** @throws NotPermitted if one of the elements blocks the migration, or the engine rejects the plan */
    MigrationPlan plan(List<String> active) {
        requireMapped(active);
        ProcessDefinitionEntity source =
                (ProcessDefinitionEntity) cases.engine().getRepositoryService().getProcessDefinition(from);
        MigrationPlanBuilder plan = runtime.createMigrationPlan(from, to);
        mapped.forEach((element, target) -> {
            MigrationInstructionBuilder instruction = plan.mapActivities(element, target);
            ActivityImpl activity = source.findActivity(element);
            if (activity != null && activity.getActivityBehavior() instanceof ConditionalEventBehavior) {
                instruction.updateEventTrigger();
            }
        });
        try {
            return plan.build();
        } catch (MigrationPlanValidationException invalid) {
            String element = invalid.getValidationReport().getInstructionReports().stream()
                    .map(report -> report.getMigrationInstruction().getSourceActivityId())
                    .findFirst()
                    .orElse("");
            throw new NotPermitted(
                    "operation.invalid-mapping", Map.of("element", RunningCaseOperations.modelElementId(element)));
        }
    }

    private void requireMapped(List<String> active) {
        active.forEach(element -> rules.findBlocker(element).ifPresent(code -> {
            throw new NotPermitted(code, Map.of("element", element));
        }));
    }

    /** Performers are tracked by step id, so renaming a completed step would defeat the four-eyes check. */
    private void requireTraceablePerformers(Set<String> completed, List<String> tokens) {
        Map<String, ModelStep> before = files.process(from).steps();
        Set<String> ahead = new StepGraph(files.process(to))
                .reachableForward(tokens.stream().map(mapped::get).toList());
        Collection<ModelStep> after = files.process(to).steps().values();
        boolean calls =
                after.stream().anyMatch(step -> step.kind() == Kind.CALL); // a called process may reference any task
        boolean newBehind = after.stream()
                .filter(step ->
                        files.process(to).separatedSteps().contains(step.id()) || calls && step.kind() == Kind.TASK)
                .anyMatch(step -> !before.containsKey(step.id()) && !ahead.contains(step.id()));
        completed.stream()
                .filter(id -> before.containsKey(id) && before.get(id).kind() == Kind.TASK)
                .filter(id -> newBehind && !files.process(to).steps().containsKey(id))
                .findFirst()
                .ifPresent(id -> {
                    throw new NotPermitted("operation.loses-four-eyes-history", Map.of("element", id));
                });
    }

    /**
     * Checks a case without changing it.
     *
     * @return the reason why its migration would be a deviation; empty if it is approved
     * @throws NotPermitted if the case must stay on its version
     */
    Optional<Problem> check(Connection connection, CaseEntity file) {
        List<String> processes = findProcesses(file);
        MigrationPositionReader reader = new MigrationPositionReader(connection, cases, keys);
        List<Position> positions = new ArrayList<>();
        for (String process : processes) {
            Position position = reader.read(file, process, files.process(from));
            List<String> tokens = position.tokens().stream().map(Token::element).toList();
            requireMapped(tokens);
            if (position.completed().isEmpty()) { // its start event has occurred under the old version
                throw new NotPermitted("operation.incompatible-case", Map.of());
            }
            requireTraceablePerformers(position.completed(), tokens);
            findRenamedMessage(process)
                    .or(() -> analyzer().findObstacle(position))
                    .ifPresent(problem -> {
                        throw new NotPermitted(problem.code(), Map.of("element", problem.element()));
                    });
            positions.add(position);
        }
        if (isReleased(connection)) {
            return Optional.empty();
        }
        if (!request.renamed().isEmpty()) {
            return Optional.of(new Problem("operation.mapping-unapproved", ""));
        }
        if (findDefinition(connection, request.subject(), request.to() + 1).isPresent()) {
            return Optional.of(new Problem("operation.not-current", ""));
        }
        if (CaseStaffReader.wasChanged(RunningCaseOperations.root(file))) {
            return Optional.of(new Problem("operation.changed-before", ""));
        }
        return positions.stream()
                .flatMap(position -> analyzer().findShortcut(position).stream())
                .findFirst();
    }

    private boolean isReleased(Connection connection) {
        return TransitionalRule.isApproved(connection, request);
    }

    private List<String> findProcesses(CaseEntity file) {
        List<String> processes = cases.processes(file)
                .filter(process -> process.getProcessDefinitionId().equals(from))
                .map(ProcessInstance::getId)
                .toList();
        if (processes.isEmpty()) {
            throw new AlreadyDone("operation.other-version", Map.of());
        }
        return processes;
    }

    /** A subscription keeps its name, so the case would wait for a message that the new version does not know. */
    private Optional<Problem> findRenamedMessage(String process) {
        Map<String, String> before = files.process(from).messaging().incoming();
        Map<String, String> after = files.process(to).messaging().incoming();
        return runtime.createEventSubscriptionQuery().processInstanceId(process).eventType("message").list().stream()
                .map(EventSubscription::getActivityId)
                .filter(id -> mapped.containsKey(id) && !Objects.equals(before.get(id), after.get(mapped.get(id))))
                .map(id -> new Problem("operation.other-message", id))
                .findFirst();
    }

    private MigrationAnalyzer analyzer() {
        if (analyzer == null) {
            analyzer = new MigrationAnalyzer(
                    request.subject(),
                    files.resources(from),
                    files.resources(to),
                    new OperatonDeploymentTarget()::findLatestDeployment,
                    mapped);
        }
        return analyzer;
    }

    /**
     * Migrates all of a case's processes on the old version, and updates the case row if the root is among them.
     *
     * @return whether the migration is approved, and therefore no deviation
     */
    boolean migrate(Connection connection, OperationContext operation, String number) {
        CaseEntity file = cases.lockForChange(connection, operation, number);
        boolean approved = check(connection, file).isEmpty();
        List<String> processes = findProcesses(file);
        MigrationPlan plan = plan(List.of());
        boolean includesRoot = processes.contains(file.rootId());
        operation.record(
                connection,
                new CaseEventRecorder(connection, file.rootId())
                        .newTransition(TRANSITION_TYPE)
                        .with("called", includesRoot ? null : request.subject())
                        .with("from", request.from())
                        .with("to", request.to())
                        .with("approved", approved ? true : null));
        if (includesRoot) {
            Jdbc.update(connection, "update CH_CASE set DEFINITION_ID_ = ? where NUMBER_ = ?", to, number);
        }
        Runnable migration = runtime.newMigration(plan).processInstanceIds(processes)::execute;
        try {
            if (approved) {
                TaskAuthorizationSession.runApprovedMigration(isReleased(connection), migration);
            } else {
                migration.run();
            }
        } catch (MigratingProcessInstanceValidationException invalid) {
            throw new NotPermitted("operation.incompatible-case", Map.of());
        }
        CaseExtension.installed().forEach(module -> module.onCaseChanged(number, EngineTransaction::now));
        return approved;
    }
}
