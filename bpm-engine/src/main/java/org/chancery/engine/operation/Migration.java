package org.chancery.engine.operation;

import java.sql.Connection;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.chancery.engine.EngineException.AlreadyDone;
import org.chancery.engine.EngineException.NotFound;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.Operations.Mapping;
import org.chancery.engine.Operations.Request;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.casefile.Sql;
import org.chancery.engine.model.DeployedFiles;
import org.chancery.engine.model.DrawnProcess;
import org.chancery.engine.model.Outline.Kind;
import org.chancery.engine.model.Outline.Step;
import org.operaton.bpm.engine.RuntimeService;
import org.operaton.bpm.engine.impl.bpmn.behavior.ConditionalEventBehavior;
import org.operaton.bpm.engine.impl.persistence.entity.ProcessDefinitionEntity;
import org.operaton.bpm.engine.impl.pvm.process.ActivityImpl;
import org.operaton.bpm.engine.migration.MigratingProcessInstanceValidationException;
import org.operaton.bpm.engine.migration.MigrationInstructionBuilder;
import org.operaton.bpm.engine.migration.MigrationPlan;
import org.operaton.bpm.engine.migration.MigrationPlanBuilder;
import org.operaton.bpm.engine.migration.MigrationPlanValidationException;
import org.operaton.bpm.engine.runtime.ProcessInstance;

/**
 * Migrates cases to a newer version of their root process or of a called process, according to {@link MappingRules}.
 * Timers keep their due dates. Requires a transaction.
 */
final class Migration {

    /** The type of the transition that records a migration. */
    static final String TOLD = "version-changed";

    private final OpenCases cases;
    private final DeployedFiles files;
    private final RuntimeService runtime;
    private final Request request;
    private final String from;
    private final String to;
    private final MappingRules rules;
    private final Map<String, String> mapped;

    /** @throws NotPermitted if the target version is not newer or a mapping is not allowed */
    Migration(Connection connection, OpenCases cases, DeployedFiles files, Request request) {
        if (request.to() <= request.from()) { // an older version may lack a mandatory step
            throw new NotPermitted("operation.not-newer", Map.of());
        }
        this.cases = cases;
        this.files = files;
        this.runtime = cases.engine().getRuntimeService();
        this.request = request;
        this.from = required(connection, request.subject(), request.from());
        this.to = required(connection, request.subject(), request.to());
        Map<String, String> alike = new TreeMap<>();
        runtime.createMigrationPlan(from, to)
                .mapEqualActivities()
                .updateEventTriggers() // needed to include conditional events; only the ids are used
                .build()
                .getInstructions()
                .forEach(one -> alike.put(one.getSourceActivityId(), one.getTargetActivityId()));
        this.rules =
                new MappingRules(DrawnProcess.of(files, from), DrawnProcess.of(files, to), alike, request.renamed());
        this.mapped = rules.mapped();
    }

    private static String required(Connection connection, String service, int version) {
        return definition(connection, service, version)
                .orElseThrow(() -> new NotFound("definition", service + " " + version));
    }

    static Optional<String> definition(Connection connection, String service, int version) {
        return Sql.ask(
                        connection,
                        "select ID_ from ACT_RE_PROCDEF where KEY_ = ? and VERSION_ = ?",
                        row -> row.getString(1),
                        service,
                        version)
                .stream()
                .findFirst();
    }

    /** Returns the mapping of each element with active cases, ordered by id. */
    List<Mapping> mappings(Connection connection) {
        return standing(connection, from).entrySet().stream()
                .map(one -> rules.mapping(one.getKey(), one.getValue()))
                .toList();
    }

    /** Returns the number of cases at each element, by id. */
    static Map<String, Long> standing(Connection connection, String definition) {
        Map<String, Long> standing = new TreeMap<>();
        Sql.ask(
                        connection,
                        "select e.ACT_ID_, count(distinct c.NUMBER_) from ACT_RU_EXECUTION e"
                                + " join ACT_RU_EXECUTION p on p.ID_ = e.PROC_INST_ID_" // only this row has the root
                                + " join CH_CASE c on c.ROOT_ID_ = p.ROOT_PROC_INST_ID_ where e.PROC_DEF_ID_ = ?"
                                + " and e.ACT_ID_ is not null and e.IS_EVENT_SCOPE_ = false group by e.ACT_ID_",
                        row -> Map.entry(OpenCases.drawn(row.getString(1)), row.getLong(2)),
                        definition)
                .forEach(one -> standing.merge(one.getKey(), one.getValue(), Long::sum));
        return standing;
    }

    /** @throws NotPermitted if one of the elements blocks the migration, or the engine rejects the plan */
    MigrationPlan plan(List<String> standing) {
        standing.forEach(element -> rules.obstacle(element).ifPresent(code -> {
            throw new NotPermitted(code, Map.of("element", element));
        }));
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
        } catch (MigrationPlanValidationException unfit) {
            String element = unfit.getValidationReport().getInstructionReports().stream()
                    .map(report -> report.getMigrationInstruction().getSourceActivityId())
                    .findFirst()
                    .orElse("");
            throw new NotPermitted("operation.unfit-mapping", Map.of("element", OpenCases.drawn(element)));
        }
    }

    /** Performers are tracked by step id, so renaming a completed step would defeat the four-eyes check. */
    private void requireKnownHands(String process, List<String> tokens) {
        Map<String, Step> before = files.outline(from).steps();
        Set<String> ahead =
                Moves.ways(files, to).forward(tokens.stream().map(mapped::get).toList());
        Collection<Step> after = files.outline(to).steps().values();
        boolean calls = after.stream().anyMatch(step -> step.kind() == Kind.CALL); // a called process may reference any task
        boolean newBehind = after.stream()
                .filter(step -> files.outline(to).apart().contains(step.id()) || calls && step.kind() == Kind.TASK)
                .anyMatch(step -> !before.containsKey(step.id()) && !ahead.contains(step.id()));
        cases.completed(process).stream()
                .filter(id -> before.containsKey(id) && before.get(id).kind() == Kind.TASK)
                .filter(id -> newBehind && !files.outline(to).steps().containsKey(id))
                .findFirst()
                .ifPresent(id -> {
                    throw new NotPermitted("operation.forgets-hand", Map.of("element", id));
                });
    }

    /** Migrates all of a case's processes on the old version, and updates the case row if the root is among them. */
    void carry(Connection connection, Order order, String number) {
        CaseFile file = cases.take(connection, order, number);
        List<String> processes = cases.processes(file)
                .filter(process -> process.getProcessDefinitionId().equals(from))
                .map(ProcessInstance::getId)
                .toList();
        if (processes.isEmpty()) {
            throw new AlreadyDone("operation.other-version", Map.of());
        }
        MigrationPlan plan =
                plan(processes.stream().flatMap(id -> cases.tokens(id).stream()).toList());
        processes.forEach(process -> requireKnownHands(process, cases.tokens(process)));
        boolean own = processes.contains(file.rootId());
        order.tell(
                connection,
                new CaseTransitions(connection, file.rootId())
                        .of(TOLD)
                        .with("called", own ? null : request.subject())
                        .with("from", request.from())
                        .with("to", request.to()));
        if (own) {
            Sql.change(connection, "update CH_CASE set DEFINITION_ID_ = ? where NUMBER_ = ?", to, number);
        }
        try {
            runtime.newMigration(plan).processInstanceIds(processes).execute();
        } catch (MigratingProcessInstanceValidationException unfit) {
            throw new NotPermitted("operation.unfit-case", Map.of());
        }
    }
}
