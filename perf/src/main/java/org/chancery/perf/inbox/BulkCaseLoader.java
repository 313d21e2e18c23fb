package org.chancery.perf.inbox;

import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.fixtures.RetryingClient;
import org.chancery.engine.node.EngineNode;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.persistence.PersonalFieldRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.ledger.SubjectKeyStore;
import org.chancery.perf.gate.RegistrationWorkload;
import org.chancery.perf.inbox.CaseRowTemplate.Row;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;

/**
 * Writes cases in bulk through the commit gate, hundreds per record. Their rows are in the ledger, but they have no
 * transitions, legal clocks, notifications, or history. Open cases can be claimed and completed;
 * closed ones are business registrations.
 */
final class BulkCaseLoader {

    private static final int BATCH_SIZE = 250;
    private static final long HOUR = Duration.ofHours(1).toMillis();
    private static final RetryingClient RETRY = new RetryingClient(Duration.ofMinutes(5));

    private final Engine engine;
    private final SubjectKeyStore keys;
    private final Clock clock;
    private final TransactionRunner transactions;

    BulkCaseLoader(Engine engine, SubjectKeyStore keys, Clock clock) {
        this.engine = engine;
        this.keys = keys;
        this.clock = clock;
        this.transactions = new CommandTransactionRunner((ProcessEngineConfigurationImpl)
                ((EngineNode) engine).processEngine().getProcessEngineConfiguration());
    }

    void loadClosedTasks(int tasks) {
        RegistrationWorkload load = new RegistrationWorkload(engine.cases(), engine.tasks());
        String number = load.submit(0, PermitServiceFixture.ENDED_SERIAL);
        if (find(number).orElseThrow().endedAt().isEmpty()) {
            for (int step = 0; step < RegistrationWorkload.TASKS; step++) {
                load.complete(0, step, load.findInCase(0, step, number), PermitServiceFixture.ENDED_SERIAL);
            }
        }
        CaseRowTemplate template = transactions.run(connection -> new CaseRowTemplate(connection, number));
        inBatches(
                template,
                Math.ceilDiv(tasks, RegistrationWorkload.TASKS),
                batch -> transactions.run(connection -> {
                    CaseRowTemplate.insert(
                            connection,
                            batch.stream()
                                    .flatMap(serial -> template.copy(serial).stream())
                                    .toList());
                    return batch;
                }));
    }

    /**
     * Writes open tasks. A tenth are overdue, a tenth at risk, and one in sixteen is assigned: about 300 per clerk at
     * 100,000.
     */
    void loadOpenTasks(int tasks) {
        Map<String, Object> form = new HashMap<>(PermitServiceFixture.values(0));
        form.put("citizen", PermitServiceFixture.citizen(0));
        String number =
                RETRY.call(() -> engine.cases().start(PermitServiceFixture.FOUNDER, "permit", form, "template"));
        CaseRowTemplate template = transactions.run(connection -> new CaseRowTemplate(connection, number));
        inBatches(template, tasks, batch -> {
            Map<String, byte[]> subjectKeys =
                    keys.createAll(batch.stream().map(template::applicant).toList());
            transactions.run(connection -> {
                CaseRowTemplate.insert(
                        connection,
                        batch.stream()
                                .flatMap(
                                        serial -> template.copy(serial).stream().map(row -> vary(row, serial)))
                                .toList());
                for (long serial : batch) {
                    String person = template.applicant(serial);
                    new PersonalFieldRepository(connection, keys)
                            .put(
                                    template.number(serial),
                                    "citizen",
                                    person,
                                    subjectKeys.get(person),
                                    PermitServiceFixture.citizen(serial));
                }
                return batch;
            });
        });
    }

    private Row vary(Row row, long serial) {
        Map<String, String> values = PermitServiceFixture.values(serial);
        Map<String, Object> cells = row.cells();
        if (row.table().equals("CH_CASE")) {
            long promised = clock.millis() + PermitServiceFixture.hoursLeft(serial) * HOUR + serial % HOUR;
            cells.put("TITLE_", values.get("company"));
            cells.put("JURISDICTION_", values.get("district"));
            cells.put("PROMISED_AT_", promised);
            cells.put("STATUTORY_AT_", promised + 72 * HOUR);
            cells.put("AT_RISK_AT_", promised - 24 * HOUR);
        } else if (row.table().equals("ACT_RU_VARIABLE") && values.containsKey(cells.get("NAME_"))) {
            cells.put("TEXT_", values.get(cells.get("NAME_")));
        } else if (row.table().equals("CH_TERM") && values.containsKey(cells.get("FIELD_"))) {
            cells.put("TERM_", values.get(cells.get("FIELD_")));
        } else if (row.table().equals("ACT_RU_TASK") && serial % 16 == 0) {
            cells.put("ASSIGNEE_", PermitServiceFixture.clerk((int) (serial / 16 % PermitServiceFixture.CLERKS)));
        }
        return row;
    }

    /** Writes in batches, skipping those already written by an earlier run or by an attempt with an unknown outcome. */
    private void inBatches(CaseRowTemplate template, int cases, Consumer<List<Long>> write) {
        for (long from = 1; from <= cases; from += BATCH_SIZE) {
            List<Long> batch = LongStream.rangeClosed(from, Math.min(cases, from + BATCH_SIZE - 1))
                    .boxed()
                    .toList();
            RETRY.run(() -> {
                if (find(template.number(batch.getFirst())).isEmpty()) {
                    write.accept(batch);
                }
            });
        }
    }

    private Optional<CaseEntity> find(String number) {
        return transactions.run(connection -> new CaseRepository(connection).findSummary(number));
    }
}
