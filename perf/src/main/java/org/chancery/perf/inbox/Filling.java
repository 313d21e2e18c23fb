package org.chancery.perf.inbox;

import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.chancery.engine.Actor;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineNode;
import org.chancery.engine.casefile.FieldTable;
import org.chancery.engine.casefile.Transactions;
import org.chancery.ledger.PersonKeys;
import org.chancery.perf.gate.P01Load;
import org.chancery.perf.inbox.Template.Row;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;

/**
 * Writes cases in bulk, through the gate: their rows are in the ledger, hundreds of cases to a record, but no transitions
 * are, and no history of their steps and variables. Open ones can be claimed and completed; closed ones are of P01.
 */
final class Filling {

    private static final int AT_ONCE = 250;
    private static final long HOUR = Duration.ofHours(1).toMillis();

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
        String number = load.file(0, 0);
        for (int step = 0; step < P01Load.TASKS; step++) {
            load.complete(0, step, load.findInCase(0, step, number), 0);
        }
        Template template = transactions.run(connection -> new Template(connection, number));
        inBatches(
                Math.ceilDiv(tasks, P01Load.TASKS),
                batch -> transactions.run(connection -> {
                    batch.forEach(serial -> template.copy(serial).forEach(row -> Template.insert(connection, row)));
                    return batch;
                }));
    }

    /** A tenth is overdue and a tenth at risk; one in sixteen is held, which at 100,000 is some 300 for each clerk. */
    void open(int tasks, List<Actor> clerks) {
        Map<String, Object> form = new HashMap<>(Permits.values(0));
        form.put("citizen", Permits.citizen(0));
        String number = engine.cases().start(Permits.FOUNDER, "permit", form, "template");
        Template template = transactions.run(connection -> new Template(connection, number));
        inBatches(tasks, batch -> {
            Map<String, byte[]> made =
                    keys.createAll(batch.stream().map(Filling::person).toList());
            transactions.run(connection -> {
                for (long serial : batch) {
                    template.copy(serial).forEach(row -> Template.insert(connection, varied(row, serial, clerks)));
                    String person = person(serial);
                    new FieldTable(connection, keys)
                            .put(template.number(serial), "citizen", person, made.get(person), Permits.citizen(serial));
                }
                return batch;
            });
        });
    }

    private static String person(long serial) {
        return "citizen-" + serial;
    }

    private Row varied(Row row, long serial, List<Actor> clerks) {
        Map<String, String> values = Permits.values(serial);
        Map<String, Object> cells = row.cells();
        if (row.table().equals("CH_CASE")) {
            long promised = clock.millis() + (serial * 37 % 241 - 24) * HOUR + serial % HOUR;
            cells.put("TITLE_", values.get("company"));
            cells.put("JURISDICTION_", values.get("district"));
            cells.put("PROMISED_AT_", promised);
            cells.put("STATUTORY_AT_", promised + 72 * HOUR);
            cells.put("AT_RISK_AT_", promised - 24 * HOUR);
        } else if (row.table().equals("ACT_RU_VARIABLE") && values.containsKey(cells.get("NAME_"))) {
            cells.put("TEXT_", values.get(cells.get("NAME_")));
        } else if (row.table().equals("ACT_RU_TASK") && serial % 16 == 0) {
            cells.put(
                    "ASSIGNEE_", clerks.get((int) (serial / 16 % clerks.size())).personId());
        }
        return row;
    }

    private static void inBatches(int cases, Consumer<List<Long>> write) {
        for (long from = 1; from <= cases; from += AT_ONCE) {
            write.accept(LongStream.rangeClosed(from, Math.min(cases, from + AT_ONCE - 1))
                    .boxed()
                    .toList());
        }
    }
}
