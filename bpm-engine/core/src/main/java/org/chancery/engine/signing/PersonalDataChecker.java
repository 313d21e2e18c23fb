package org.chancery.engine.signing;

import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.module.EngineModules;
import org.chancery.engine.api.value.StoredVariable;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.gate.DecryptedRecord;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.module.EngineComponents;
import org.chancery.engine.persistence.CaseLeafRepository;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.conformance.RecordEventReader;
import org.chancery.engine.spi.conformance.RecordedStep;
import org.chancery.engine.spi.conformance.RowChange;
import org.chancery.engine.spi.conformance.RowRuleExtension;
import org.chancery.engine.spi.record.ParsedTransition;
import org.chancery.engine.spi.template.TemplateTask;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.MemberRoster;
import tools.jackson.core.JacksonException;

/**
 * Runs the modules' {@linkplain RowRuleExtension#personalDataChecks checks that need personal data} for this node's witness.
 * A deviation keeps the case from becoming final. Thread-safe.
 */
public record PersonalDataChecker(EngineComponents context) {

    private static final Map<String, Function<RecordedStep, Optional<String>>> CHECKS =
            EngineModules.installed().stream()
                    .filter(RowRuleExtension.class::isInstance)
                    .flatMap(module -> ((RowRuleExtension) module).personalDataChecks().entrySet().stream())
                    .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

    /**
     * @param opened the record, as the witness reads it
     * @param applied waits until this node's database has that many leaves, and returns whether it has
     * @throws LedgerException.Unavailable if the record cannot be checked yet
     */
    public List<ConformanceFinding> check(long index, byte[] opened, LongPredicate applied) {
        Optional<MemberRoster> roster = context.ledger().memberScope().shared();
        if (roster.isEmpty()
                || RecordEventReader.INSTANCE.read(index, opened).stream()
                        .noneMatch(event -> CHECKS.containsKey(event.type()))) {
            return List.of();
        }
        try {
            if (!applied.test(index + 1)) {
                throw new EngineException.NotCurrent(null);
            }
            return context.transactions()
                    .run(connection -> check(connection, index, roster.get().maxSkew()));
        } catch (RuntimeException e) {
            throw new LedgerException.Unavailable("This node's database cannot check entry " + index + " yet", e);
        }
    }

    private List<ConformanceFinding> check(Connection connection, long index, Duration maxSkew) {
        DecryptedRecord record =
                new DecryptedRecord(context.ledger(), context.ledger().leaf(index), context.decryptor());
        List<ConformanceFinding> findings = new ArrayList<>();
        Map<String, ParsedTransition> lastStarted = new HashMap<>();
        for (ParsedTransition event : record.transitions()) {
            String caseName = event.inherited("case");
            if (event.type().matches("started|passed")) {
                lastStarted.put(caseName, event);
            } else if (CHECKS.containsKey(event.type()) && event.header().has("executor") && !caseName.isEmpty()) {
                ParsedTransition started = lastStarted.getOrDefault(caseName, event);
                findTask(connection, started)
                        .map(task -> run(new RecordedStep(
                                connection,
                                context.keys(),
                                event,
                                started.inherited("process"),
                                task,
                                variable -> findValues(connection, index, caseName, variable),
                                table -> findInserted(record.privatePart().orElseThrow(), table),
                                maxSkew)))
                        .orElse(Optional.of("no task of the model records " + event.type()))
                        .ifPresent(reason -> findings.add(
                                new ConformanceFinding.Deviation(caseName, index, started.text("element"), reason)));
            }
        }
        return findings;
    }

    /** Malformed data is a deviation. Otherwise its author could stop the witness. */
    private static Optional<String> run(RecordedStep step) {
        try {
            return CHECKS.get(step.event().type()).apply(step);
        } catch (IllegalArgumentException
                | IllegalStateException
                | IndexOutOfBoundsException
                | ClassCastException
                | NoSuchElementException
                | NullPointerException
                | JacksonException malformed) {
            return Optional.of("its personal data cannot be read");
        }
    }

    private Optional<TemplateTask> findTask(Connection connection, ParsedTransition started) {
        DeploymentResourceCache files = context.models().files();
        return EngineTransaction.of(connection).findVersions(started.inherited("process")).stream()
                .map(EngineTransaction.ProcessVersion::definitionId)
                .filter(definition -> files.modelHash(definition).equals(started.inherited("model")))
                .findFirst()
                .map(definition -> files.process(definition).templates().get(started.text("element")));
    }

    private List<Object> findValues(Connection connection, long index, String caseName, String variable) {
        CaseLeafRepository leaves = new CaseLeafRepository(connection);
        CaseEntity file = leaves.findCases(index).stream()
                .flatMap(number -> new CaseRepository(connection).findByNumber(number).stream())
                .filter(found -> leaves.pseudonym(found.rootId()).equals(Optional.of(caseName)))
                .findFirst()
                .orElseThrow();
        return leaves.findByCase(file.number()).stream()
                .filter(leaf -> leaf <= index)
                .flatMap(leaf -> context.decryptor().apply(context.ledger().leaf(leaf)).stream())
                .flatMap(part -> part.history().getOrDefault(file.rootId(), List.of()).stream())
                .filter(row -> row.table().name().equals("ACT_HI_DETAIL")
                        && variable.equals(row.value("NAME_"))
                        && row.value("VAR_TYPE_") != null)
                .map(row -> StoredVariable.ofRow(row.value("VAR_TYPE_"), row.value("TEXT_"), row.value("LONG_")))
                .filter(stored -> !stored.isPersonal())
                .flatMap(stored -> Stream.ofNullable(stored.value()))
                .distinct()
                .toList();
    }

    private static List<RowChange.Row> findInserted(PrivatePart part, String table) {
        return part.images().stream()
                .filter(row -> row.table().name().equals(table) && row.change() == RowImage.Change.INSERT)
                .<RowChange.Row>map(row -> row::value)
                .toList();
    }
}
