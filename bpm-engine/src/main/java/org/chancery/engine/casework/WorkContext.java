package org.chancery.engine.casework;

import java.sql.Connection;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Date;
import java.util.Optional;
import org.chancery.engine.Cases;
import org.chancery.engine.Counting;
import org.chancery.engine.Limits;
import org.chancery.engine.Registers;
import org.chancery.engine.Work;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CasePersons;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.casefile.FieldTable;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.deadline.CaseClock;
import org.chancery.engine.form.FormInput;
import org.chancery.engine.form.FormSchema;
import org.chancery.engine.notice.Herald;
import org.chancery.engine.shard.OwnShard;
import org.chancery.ledger.PersonKeys;
import org.operaton.bpm.engine.delegate.DelegateExecution;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;

/** A service task handler's view of its case within the current transaction. */
final class WorkContext implements Work.Context {

    private final DelegateExecution execution;
    private final Connection connection;
    private final PersonKeys keys;
    private final OwnShard shard;
    private final Clock clock;
    private final Optional<Counting> counting;

    WorkContext(
            DelegateExecution execution, PersonKeys keys, OwnShard shard, Clock clock, Optional<Counting> counting) {
        this.execution = execution;
        this.connection = Transactions.connection(Context.getCommandContext());
        this.keys = keys;
        this.shard = shard;
        this.clock = clock;
        this.counting = counting;
    }

    @Override
    public String caseNumber() {
        return CaseListener.number(execution)
                .orElseThrow(() -> new IllegalStateException("this process runs outside any case"));
    }

    @Override
    public Optional<Object> variable(String name) {
        Object value = execution.getVariable(name);
        return Optional.ofNullable(value instanceof Date date ? date.toInstant() : value);
    }

    @Override
    public void set(String name, Object value) {
        if (FormSchema.RESERVED.contains(name)) {
            throw new IllegalArgumentException("the variable '" + name + "' is set once, when the case is submitted");
        }
        execution.setVariable(name, typed(name, value));
    }

    private static Object typed(String name, Object value) {
        return switch (value) {
            case String text when text.length() <= FormInput.MAX_TEXT -> text;
            case Integer number -> number.longValue();
            case Long number -> number;
            case Double number -> number;
            case Boolean flag -> flag;
            case Instant moment -> Date.from(moment);
            case Date date -> date;
            case LocalDate day -> day.toString();
            default ->
                throw new IllegalArgumentException("variable '" + name + "' must be text up to " + FormInput.MAX_TEXT
                        + " characters, a whole number, a double, a boolean or a date, not " + value.getClass());
        };
    }

    @Override
    public Optional<String> personal(String field) {
        return Optional.ofNullable(
                        new FieldTable(connection, keys).of(caseNumber()).get(field))
                .flatMap(FieldTable.Opened::value);
    }

    @Override
    public void found(String field, String subject, String value) {
        CaseFile file = new CaseTable(connection).byNumber(caseNumber()).orElseThrow();
        String person = CasePersons.of(file).id(subject);
        keys.find(person)
                .ifPresent(key -> new FieldTable(connection, keys).put(file.number(), field, person, key, value));
    }

    @Override
    public void status(Cases.Status status) {
        new CaseTable(connection).status(caseNumber(), status);
        transitions().status(status);
        Herald.ofChange(caseNumber(), clock);
    }

    @Override
    public boolean startClock(Limits limits) {
        return caseClock()
                .start(limits, counting.orElseThrow(() -> new IllegalStateException("no service provides a business calendar")));
    }

    @Override
    public void deadlines(Instant promised, Instant statutory) {
        caseClock().set(promised, statutory);
    }

    private CaseClock caseClock() {
        String number = caseNumber();
        Herald.ofChange(number, clock);
        return new CaseClock(connection, number, ((ExecutionEntity) execution).getRootProcessInstanceId(), now());
    }

    private CaseTransitions transitions() {
        return new CaseTransitions(connection, ((ExecutionEntity) execution).getRootProcessInstanceId());
    }

    @Override
    public Registers registers() {
        return shard.registers(
                connection,
                () -> CaseListener.number(execution)
                        .flatMap(new CaseTable(connection)::byNumber)
                        .map(CaseFile::idempotencyKey)
                        .orElseGet(execution::getProcessInstanceId));
    }

    @Override
    public Instant now() {
        return clock.instant();
    }
}
