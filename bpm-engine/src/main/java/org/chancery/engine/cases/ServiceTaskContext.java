package org.chancery.engine.cases;

import java.sql.Connection;
import java.time.Clock;
import java.time.Instant;
import java.util.Date;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.BusinessCalendar;
import org.chancery.engine.CaseService;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.EngineException;
import org.chancery.engine.RegisterStore;
import org.chancery.engine.ServiceTaskHandler;
import org.chancery.engine.SlaPolicy;
import org.chancery.engine.form.FormSchema;
import org.chancery.engine.gate.ExpressionScope;
import org.chancery.engine.gate.PersonalValue;
import org.chancery.engine.gate.PublicFacts;
import org.chancery.engine.persistence.CaseEntity;
import org.chancery.engine.persistence.CaseEventRecorder;
import org.chancery.engine.persistence.CaseExtension;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.persistence.CaseSubjectIds;
import org.chancery.engine.persistence.PersonalFieldRepository;
import org.chancery.engine.persistence.TransactionRunner;
import org.chancery.engine.shard.ShardContext;
import org.chancery.engine.sla.CaseSlaClock;
import org.chancery.engine.template.ErrorEventFinder;
import org.chancery.engine.value.CaseValues;
import org.chancery.ledger.SubjectKeyStore;
import org.operaton.bpm.engine.delegate.BpmnError;
import org.operaton.bpm.engine.delegate.DelegateExecution;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;

/** A service task handler's view of its case within the current transaction, with more access for a module's tasks. */
public final class ServiceTaskContext implements ServiceTaskHandler.Context {

    private final DelegateExecution execution;
    private final Connection connection;
    private final SubjectKeyStore keys;
    private final ShardContext shard;
    private final Clock clock;
    private final EngineConfig config;

    ServiceTaskContext(DelegateExecution execution, SubjectKeyStore keys, ShardContext shard, EngineConfig config) {
        this.execution = execution;
        this.connection = TransactionRunner.connection(Context.getCommandContext());
        this.keys = keys;
        this.shard = shard;
        this.clock = config.clock();
        this.config = config;
    }

    /** Returns the context that the engine has passed to a task. */
    public static ServiceTaskContext of(ServiceTaskHandler.Context context) {
        return (ServiceTaskContext) context;
    }

    /** Returns the transaction's connection, which must not be committed or closed. */
    public Connection connection() {
        return connection;
    }

    public ShardContext shard() {
        return shard;
    }

    public SubjectKeyStore keys() {
        return keys;
    }

    public EngineConfig config() {
        return config;
    }

    /** Returns the key of the process that contains the task, which may have been called by another. */
    public String processKey() {
        return ((ExecutionEntity) execution).getProcessDefinition().getKey();
    }

    /** Returns the version of the process that contains the task. */
    public String definitionId() {
        return execution.getProcessDefinitionId();
    }

    public String elementId() {
        return execution.getCurrentActivityId();
    }

    /** Returns the id of a {@link org.chancery.engine.template.WaitingStep}. */
    public String executionId() {
        return execution.getId();
    }

    /** Returns whether the task's process lists the variable in {@code publicFacts}. */
    public boolean isPublicFact(String name) {
        return PublicFacts.of(((ExecutionEntity) execution).getProcessDefinition())
                .contains(name);
    }

    /** Returns a variable or field that is not personal, as an expression reads it; {@code null} if it is empty. */
    public Object read(String name) {
        ExpressionScope scope = new ExpressionScope(execution);
        Object value = scope.read(name);
        scope.requireNothingPersonal(name);
        return value;
    }

    /** Reads any variable or field. The result is a {@link PersonalValue} if it is personal. */
    public Object readProtected(String name) {
        ExpressionScope scope = new ExpressionScope(execution);
        return scope.protect(scope.read(name), "");
    }

    /** Reads any variable or field. A value that belongs to nobody yet is assigned to the applicant. */
    public PersonalValue readPersonal(String name) {
        Object value = readProtected(name);
        if (value instanceof PersonalValue personal) {
            return personal;
        }
        CaseEntity caseEntity =
                new CaseRepository(connection).findByNumber(caseNumber()).orElseThrow();
        return new PersonalValue(value, Set.of(CaseSubjectIds.of(caseEntity).applicant()), Set.of());
    }

    /** Sets a variable that is stored encrypted. */
    public void setPersonalVariable(String name, PersonalValue value) {
        execution.setVariable(name, value);
    }

    /**
     * Returns the exception that ends the task with a BPMN error, if an event catches that code.
     *
     * @param otherwise returned if none does, to reject the whole command
     */
    public RuntimeException error(String code, EngineException otherwise) {
        return ErrorEventFinder.isCaught((ExecutionEntity) execution, code) ? new BpmnError(code) : otherwise;
    }

    @Override
    public String caseNumber() {
        return CaseLifecycleListener.findCaseNumber(execution)
                .orElseThrow(() -> new IllegalStateException("this process runs outside any case"));
    }

    @Override
    public Optional<Object> variable(String name) {
        Object value = execution.getVariable(name);
        return Optional.ofNullable(value instanceof Date date ? date.toInstant() : value);
    }

    @Override
    public void setVariable(String name, Object value) {
        if (FormSchema.RESERVED.contains(name)) {
            throw new IllegalArgumentException("the variable '" + name + "' is set once, when the case is submitted");
        }
        execution.setVariable(name, CaseValues.normalize(value));
    }

    @Override
    public Optional<String> personalField(String field) {
        return Optional.ofNullable(new PersonalFieldRepository(connection, keys)
                        .findByCase(caseNumber())
                        .get(field))
                .flatMap(PersonalFieldRepository.Decrypted::value);
    }

    @Override
    public void setPersonalField(String field, String subject, String value) {
        CaseEntity caseEntity =
                new CaseRepository(connection).findByNumber(caseNumber()).orElseThrow();
        String person = CaseSubjectIds.of(caseEntity).forSubject(subject);
        keys.find(person)
                .ifPresent(key -> new PersonalFieldRepository(connection, keys)
                        .put(caseEntity.number(), field, person, key, value));
    }

    @Override
    public void setStatus(CaseService.Status status) {
        new CaseRepository(connection).updateStatus(caseNumber(), status);
        transitions().recordStatus(status);
        CaseExtension.installed().forEach(module -> module.onCaseChanged(caseNumber(), clock));
    }

    @Override
    public boolean startClock(SlaPolicy policy) {
        boolean provisional = caseClock().start(policy, calendar());
        copyDeadlinesToCalledProcess();
        return provisional;
    }

    @Override
    public boolean followClock() {
        copyDeadlinesToCalledProcess();
        return caseClock().isProvisional();
    }

    private void copyDeadlinesToCalledProcess() {
        if (execution.getProcessInstance().getSuperExecution() != null) {
            CaseEntity file =
                    new CaseRepository(connection).findByNumber(caseNumber()).orElseThrow();
            setVariable(SlaPolicy.PROMISED_DUE, file.promisedAt().orElseThrow());
            setVariable(SlaPolicy.STATUTORY_DUE, file.statutoryAt().orElseThrow());
        }
    }

    @Override
    public boolean hasClock() {
        return caseClock().isStarted();
    }

    @Override
    public Optional<Instant> statutoryDeadline() {
        return new CaseRepository(connection).findByNumber(caseNumber()).flatMap(CaseEntity::statutoryAt);
    }

    @Override
    public BusinessCalendar calendar() {
        return config.businessCalendar()
                .orElseThrow(() -> new IllegalStateException("no service provides a business calendar"));
    }

    @Override
    public void setDeadlines(Instant promised, Instant statutory) {
        caseClock().setFixedDeadlines(promised, statutory);
    }

    private CaseSlaClock caseClock() {
        String number = caseNumber();
        CaseExtension.installed().forEach(module -> module.onCaseChanged(number, clock));
        return new CaseSlaClock(connection, number, ((ExecutionEntity) execution).getRootProcessInstanceId(), now());
    }

    /** Returns the recorder of the case's events. */
    public CaseEventRecorder transitions() {
        return new CaseEventRecorder(connection, ((ExecutionEntity) execution).getRootProcessInstanceId());
    }

    @Override
    public RegisterStore registers() {
        return shard.registers(
                connection,
                () -> CaseLifecycleListener.findCaseNumber(execution)
                        .flatMap(new CaseRepository(connection)::findByNumber)
                        .map(CaseEntity::idempotencyKey)
                        .orElseGet(execution::getProcessInstanceId));
    }

    @Override
    public Instant now() {
        return clock.instant();
    }
}
