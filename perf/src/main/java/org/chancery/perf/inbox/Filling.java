package org.chancery.perf.inbox;

import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineNode;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.FieldTable;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.trial.Insistence;
import org.chancery.ledger.PersonKeys;
import org.chancery.perf.gate.P01Load;
import org.chancery.perf.inbox.Template.Row;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;

/**
 * Writes cases in bulk through the commit gate, hundreds per record. Their rows are in the ledger, but they have no
 * transitions, legal clocks, notifications, or activity and variable history. Open cases can be claimed and completed;
 * closed ones are business registrations.
 */
final class Filling {

    private static final int AT_ONCE = 250;
    private static final long HOUR = Duration.ofHours(1).toMillis();
    private static final Insistence PATIENT = new Insistence(Duration.ofMinutes(5));

    private final Engine engine;
    private final PersonKeys keys;
    private final Clock clock;
    private final Transactions transactions;

    Filling(Engine engine, PersonKeys keys, Clock clock) {
        this.engine = engine;
        this.keys = keys;
        this.clock = clock;
        this.transactions = new Transactions((ProcessEngineConfigurationImpl)
                ((EngineNode) engine).processEngine().getProcessEngineConfiguration());
    }

    void closed(int tasks) {
        P01Load load = new P01Load(engine.cases(), engine.tasks());
        String number = load.file(0, Permits.ENDED);
        if (find(number).orElseThrow().endedAt().isEmpty()) {
            for (int step = 0; step < P01Load.TASKS; step++) {
                load.complete(0, step, load.findInCase(0, step, number), Permits.ENDED);
            }
        }
        Template template = transactions.run(connection -> new Template(connection, number));
        inBatches(
                template,
                Math.ceilDiv(tasks, P01Load.TASKS),
                batch -> transactions.run(connection -> {
                    Template.insert(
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
    void open(int tasks) {
        Map<String, Object> form = new HashMap<>(Permits.values(0));
        form.put("citizen", Permits.citizen(0));
        String number = PATIENT.on(() -> engine.cases().start(Permits.FOUNDER, "permit", form, "template"));
        Template template = transactions.run(connection -> new Template(connection, number));
        inBatches(template, tasks, batch -> {
            Map<String, byte[]> made =
                    keys.createAll(batch.stream().map(template::applicant).toList());
            transactions.run(connection -> {
                Template.insert(
                        connection,
                        batch.stream()
                                .flatMap(
                                        serial -> template.copy(serial).stream().map(row -> varied(row, serial)))
                                .toList());
                for (long serial : batch) {
                    String person = template.applicant(serial);
                    new FieldTable(connection, keys)
                            .put(template.number(serial), "citizen", person, made.get(person), Permits.citizen(serial));
                }
                return batch;
            });
        });
    }

    private Row varied(Row row, long serial) {
        Map<String, String> values = Permits.values(serial);
        Map<String, Object> cells = row.cells();
        if (row.table().equals("CH_CASE")) {
            long promised = clock.millis() + Permits.hoursLeft(serial) * HOUR + serial % HOUR;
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
            cells.put("ASSIGNEE_", Permits.clerk((int) (serial / 16 % Permits.CLERKS)));
        }
        return row;
    }

    /** Writes in batches, skipping those already written by an earlier run or by an attempt with an unknown outcome. */
    private void inBatches(Template template, int cases, Consumer<List<Long>> write) {
        for (long from = 1; from <= cases; from += AT_ONCE) {
            List<Long> batch = LongStream.rangeClosed(from, Math.min(cases, from + AT_ONCE - 1))
                    .boxed()
                    .toList();
            PATIENT.act(() -> {
                if (find(template.number(batch.getFirst())).isEmpty()) {
                    write.accept(batch);
                }
            });
        }
    }

    private Optional<CaseFile> find(String number) {
        return transactions.run(connection -> new CaseTable(connection).byNumber(number));
    }
}
