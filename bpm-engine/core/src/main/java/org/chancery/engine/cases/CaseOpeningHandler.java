package org.chancery.engine.cases;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.chancery.engine.admin.ServiceSuspensionRepository;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.identity.ActorContext;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.persistence.CaseNumberGenerator;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.scripting.CommandBudget;
import org.chancery.engine.shard.ShardContext;
import org.chancery.engine.shard.ShardIdScheme;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.module.WriteRateLimiter;
import org.operaton.bpm.engine.ActivityTypes;
import org.operaton.bpm.engine.impl.bpmn.helper.BpmnProperties;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.history.event.HistoricProcessInstanceEventEntity;
import org.operaton.bpm.engine.impl.history.event.HistoryEvent;
import org.operaton.bpm.engine.impl.history.event.HistoryEventTypes;
import org.operaton.bpm.engine.impl.history.handler.HistoryEventHandler;
import org.operaton.bpm.engine.impl.interceptor.CommandContext;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.operaton.bpm.engine.repository.ProcessDefinition;

/**
 * Links each new root process instance to its case, and opens a case ex officio for a message, signal or timer start
 * event. It handles the history event, because start listeners run too late if the start event is asynchronous.
 */
public final class CaseOpeningHandler implements HistoryEventHandler {

    private static final Set<String> EVENT_STARTS = Set.of(
            ActivityTypes.START_EVENT_MESSAGE, ActivityTypes.START_EVENT_SIGNAL, ActivityTypes.START_EVENT_TIMER);

    /** These limits stop processes that start each other, within one command and across commands. */
    private static final CommandBudget CASES_PER_COMMAND = new CommandBudget(20);

    private static final int CASES_PER_SERVICE_AND_HOUR = 3_600;

    private final ShardContext shard;
    private final Clock clock;
    private final CaseNumberGenerator numbers;
    private final WriteRateLimiter openings;

    public CaseOpeningHandler(ShardContext shard, Clock clock) {
        this.shard = shard;
        this.clock = clock;
        this.numbers = new CaseNumberGenerator(clock, ShardIdScheme.caseNumberSuffix(shard.name()));
        this.openings = new WriteRateLimiter(clock, CASES_PER_SERVICE_AND_HOUR, "case.start-rate-limited");
    }

    @Override
    public void handleEvents(List<HistoryEvent> events) {
        events.forEach(this::handleEvent);
    }

    @Override
    public void handleEvent(HistoryEvent event) {
        if (event instanceof HistoricProcessInstanceEventEntity start
                && start.isEventOfType(HistoryEventTypes.PROCESS_INSTANCE_START)
                && start.getSuperProcessInstanceId() == null) {
            CommandContext context = Context.getCommandContext();
            ExecutionEntity instance = context.getExecutionManager().findExecutionById(start.getProcessInstanceId());
            onStart(new CaseRepository(CommandTransactionRunner.connection(context)), instance);
            start.setBusinessKey(instance.getBusinessKey());
        }
    }

    /** Users cannot start an instance without a case, which would have no permissions or audit trail. */
    private void onStart(CaseRepository cases, ExecutionEntity instance) {
        Optional<CaseEntity> existing =
                Optional.ofNullable(instance.getBusinessKey()).flatMap(cases::findByNumber);
        if (existing.filter(found -> found.rootId().isEmpty()).isPresent()) {
            cases.updateRootId(instance.getBusinessKey(), instance.getId());
        } else if (instance.getActivity() != null
                && EVENT_STARTS.contains(instance.getActivity().getProperties().get(BpmnProperties.TYPE))) {
            open(cases, instance);
        } else if (existing.isPresent() || ActorContext.current().isPresent()) {
            throw new EngineException.NotPermitted("case.start-by-application", Map.of());
        }
    }

    private void open(CaseRepository cases, ExecutionEntity instance) {
        ProcessDefinition process = instance.getProcessDefinition();
        if (instance.getBusinessKey() != null) {
            throw new EngineException.NotPermitted("case.start-with-number", Map.of());
        }
        ServiceSuspensionRepository.requireNotSuspended(
                shard, new CommandTransactionRunner(Context.getProcessEngineConfiguration()), process.getKey());
        CASES_PER_COMMAND.spend(1);
        openings.acquire(process.getKey(), 1);
        String number = numbers.next(
                process.getKey(), candidate -> cases.findSummary(candidate).isPresent());
        String organisation = ActorContext.current().map(Actor::organisation).orElse("");
        cases.insert(new CaseEntity(
                number,
                instance.getId(),
                process.getKey(),
                process.getId(),
                Objects.requireNonNullElse(process.getName(), process.getKey()),
                Actor.NO_APPLICANT,
                organisation,
                CaseService.Status.OPEN,
                clock.instant(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                UUID.randomUUID().toString(),
                ""));
        instance.setBusinessKey(number);
        instance.setVariables(
                Map.of("applicant", Actor.NO_APPLICANT, "caseNumber", number, "organisation", organisation));
    }
}
