package org.chancery.engine.cases;

import java.sql.Connection;
import java.time.Clock;
import java.time.Instant;
import java.util.Date;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.bundle.KeyValueStore;
import org.chancery.engine.api.bundle.ServiceTaskHandler;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.sla.BusinessCalendar;
import org.chancery.engine.api.sla.SlaPolicy;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.documents.DocumentContentReader;
import org.chancery.engine.fonts.FontIncidentStore;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.persistence.PersonalFieldRepository;
import org.chancery.engine.scripting.CheckedFacts;
import org.chancery.engine.scripting.ExpressionScope;
import org.chancery.engine.shard.ShardContext;
import org.chancery.engine.shard.ShardReplica;
import org.chancery.engine.sla.CaseSlaClock;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.cases.CaseExtension;
import org.chancery.engine.spi.cases.CaseStaff;
import org.chancery.engine.spi.cases.CaseSubjectIds;
import org.chancery.engine.spi.form.FormSchema;
import org.chancery.engine.spi.module.ServiceTaskContext;
import org.chancery.engine.spi.privacy.PersonalValue;
import org.chancery.engine.task.CaseStaffReader;
import org.chancery.engine.waiting.ErrorEventFinder;
import org.chancery.ledger.SubjectKeyStore;
import org.operaton.bpm.engine.delegate.BpmnError;
import org.operaton.bpm.engine.delegate.DelegateExecution;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;

/** A service task's view of its case, backed by Operaton's execution. */
public final class ExecutionTaskContext implements ServiceTaskContext {

    private final DelegateExecution execution;
    private final Connection connection;
    private final SubjectKeyStore keys;
    private final ShardContext shard;
    private final Clock clock;
    private final EngineConfig config;

    ExecutionTaskContext(DelegateExecution execution, SubjectKeyStore keys, ShardContext shard, EngineConfig config) {
        this.execution = execution;
        this.connection = CommandTransactionRunner.connection();
        this.keys = keys;
        this.shard = shard;
        this.clock = config.clock();
        this.config = config;
    }

    /** Returns the context that the engine has passed to one of its own tasks. */
    public static ExecutionTaskContext of(ServiceTaskHandler.Context context) {
        return (ExecutionTaskContext) context;
    }

    @Override
    public Optional<Attachment> findNewestDocument(Optional<String> attachedBy) {
        ShardReplica replica = shard.replica();
        return new DocumentContentReader(keys, replica.ledger(), replica.privatePartReader())
                .findNewest(connection, caseNumber(), attachedBy);
    }

    @Override
    public void checkPrintable(String name, String text, Set<String> subjects) {
        new FontIncidentStore(connection, keys, config).open(caseNumber(), name, text, subjects);
    }

    @Override
    public Connection connection() {
        return connection;
    }

    @Override
    public ShardContext shard() {
        return shard;
    }

    @Override
    public SubjectKeyStore keys() {
        return keys;
    }

    @Override
    public EngineConfig config() {
        return config;
    }

    @Override
    public String processKey() {
        return ((ExecutionEntity) execution).getProcessDefinition().getKey();
    }

    @Override
    public String definitionId() {
        return execution.getProcessDefinitionId();
    }

    @Override
    public String elementId() {
        return execution.getCurrentActivityId();
    }

    @Override
    public String executionId() {
        return execution.getId();
    }

    @Override
    public boolean isCheckedFact(String name) {
        return CheckedFacts.of(((ExecutionEntity) execution).getProcessDefinition())
                .contains(name);
    }

    @Override
    public Object read(String name) {
        ExpressionScope scope = new ExpressionScope(execution);
        Object value = scope.read(name);
        scope.requireNothingPersonal(name);
        return value;
    }

    @Override
    public Object readProtected(String name) {
        ExpressionScope scope = new ExpressionScope(execution);
        return scope.protect(scope.read(name), "");
    }

    @Override
    public PersonalValue readPersonal(String name) {
        Object value = readProtected(name);
        if (value instanceof PersonalValue personal) {
            return personal;
        }
        CaseEntity caseEntity =
                new CaseRepository(connection).findByNumber(caseNumber()).orElseThrow();
        return new PersonalValue(value, Set.of(CaseSubjectIds.of(caseEntity).applicant()), Set.of());
    }

    @Override
    public void setPersonalVariable(String name, PersonalValue value) {
        execution.setVariable(name, value);
    }

    @Override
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
        if (status != CaseService.Status.OPEN && status != CaseService.Status.SUPPLEMENT_ASKED) {
            caseClock().stop(config.businessCalendar());
        }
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

    @Override
    public CaseStaff staff() {
        return staffOf(group -> true);
    }

    /** Like {@link #staff}, but counts only the tasks whose candidate groups all match. */
    public CaseStaff staffOf(Predicate<String> groups) {
        return CaseStaffReader.read((ExecutionEntity) execution, groups);
    }

    /** Returns whether an operator has moved, edited or migrated the case, other than to an equivalent version. */
    public boolean wasChangedManually() {
        return CaseStaffReader.wasChanged((ExecutionEntity) execution);
    }

    @Override
    public CaseEventRecorder transitions() {
        return new CaseEventRecorder(connection, ((ExecutionEntity) execution).getRootProcessInstanceId());
    }

    @Override
    public KeyValueStore registers() {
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
