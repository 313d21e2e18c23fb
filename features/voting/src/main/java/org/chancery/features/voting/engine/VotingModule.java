package org.chancery.features.voting.engine;

import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.spi.model.DeploymentExtension;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.engine.spi.module.ServiceExtension;
import org.chancery.engine.spi.scenario.ScenarioExtension;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateExtension;
import org.chancery.features.registers.RegisterDeclaration;
import org.chancery.features.registers.engine.RegisterReader;
import org.chancery.features.voting.ElectionService;
import org.chancery.features.voting.conformance.VotingConformance;

/** Connects elections to the engine. */
public final class VotingModule implements ServiceExtension, DeploymentExtension, TemplateExtension, ScenarioExtension {

    private static final List<TaskTemplate> TEMPLATES = List.of(
            CreateElectionTask.TEMPLATE, CollectBallotsTask.TEMPLATE, TallyTask.TEMPLATE, AnnounceOutcomeTask.TEMPLATE);

    @Override
    public String id() {
        return "voting";
    }

    @Override
    public Set<String> requiredFeatures() {
        return Set.of("registers");
    }

    @Override
    public void register(ModuleContext c) {
        BoardStore boards = new BoardStore(c.ledger()::sideLedgers);
        CredentialAuthority credentials = new CredentialAuthority(c);
        DefaultElectionService elections = new DefaultElectionService(c, boards, credentials);
        c.services().register(ElectionService.class, elections);
        if (c.shard().isMain()) {
            ElectionWorker worker = new ElectionWorker(c, boards, credentials);
            c.leaderTasks().add(c.onLeader(worker));
            c.leaderTasks().add(c.onPortal(new TrusteeReminder(c, elections)));
            c.leaderTasks().add(c.onPortal(new VoterNotifier(c, credentials)));
            c.stopActions().add(worker::close);
        }
    }

    @Override
    public List<Finding> check(Connection connection, Pack pack) {
        return pack.tasks().stream()
                .flatMap(task -> findProblem(connection, pack, task).stream()
                        .map(code -> new Finding(task.file(), task.element(), code, Map.of())))
                .toList();
    }

    private static Optional<String> findProblem(Connection connection, Pack pack, Task task) {
        return switch (task.template()) {
            case CreateElectionTask create when task.sharded() || task.multiInstance() -> Optional.of("election.once");
            case CreateElectionTask create
            when !isRoll(connection, pack, task.process(), create) -> Optional.of("election.roll");
            case CollectBallotsTask collect
            when task.multiInstance() || lacks(pack, CreateElectionTask.class) -> Optional.of("election.step-order");
            case TallyTask tally
            when task.multiInstance() || lacks(pack, CollectBallotsTask.class) -> Optional.of("election.step-order");
            default -> Optional.empty();
        };
    }

    private static boolean lacks(Pack pack, Class<?> template) {
        return pack.tasks().stream().map(Task::template).noneMatch(template::isInstance);
    }

    /** The pack's own check reports a register that cannot be parsed. */
    private static boolean isRoll(Connection connection, Pack pack, String process, CreateElectionTask create) {
        String register = create.roll();
        String declared = pack.files().texts().get(register + RegisterDeclaration.SUFFIX);
        try {
            return (declared == null
                            ? new RegisterReader(connection).findReadable(register, process)
                            : Optional.of(RegisterReader.parse(declared)))
                    .filter(RegisterDeclaration::personal)
                    .filter(roll -> create.rollValues().keySet().stream()
                            .allMatch(field -> roll.field(field).isPresent()))
                    .isPresent();
        } catch (EngineException.NotPermitted invalid) {
            return false;
        }
    }

    @Override
    public List<TaskTemplate> taskTemplates() {
        return TEMPLATES;
    }

    @Override
    public List<Sentence> sentences() {
        return VotingSentences.ALL;
    }

    @Override
    public Set<String> caseEventTypes() {
        return new VotingConformance().nonFlowTransitions();
    }

    @Override
    public List<String> messageBundles() {
        return List.of("org.chancery.features.voting.messages");
    }
}
