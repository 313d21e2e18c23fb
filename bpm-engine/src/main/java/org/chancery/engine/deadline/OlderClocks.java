package org.chancery.engine.deadline;

import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Function;
import org.chancery.engine.Cases.Step;
import org.chancery.engine.Counting;
import org.chancery.engine.EngineException;
import org.chancery.engine.Limits;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.VersionInForce;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a clock to the open cases that got dates alone before the schema had clocks. No more of them come, so they are
 * looked for once after each start. For the leader's rounds, on their one thread.
 */
public final class OlderClocks implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(OlderClocks.class);

    /** Each is a record of its own; other rounds must get their turn meanwhile. */
    private static final int AT_A_TIME = 50;

    private final Transactions transactions;
    private final Function<String, List<Step>> trail;
    private final Map<String, List<Limits>> limits;
    private final Counting counting;
    private final InstantSource clock;
    private final Queue<String> left = new ArrayDeque<>();
    private boolean lookedFor;

    /**
     * @param trail the transitions of a case, by its number
     * @param limits by process key, all that its work starts clocks with
     */
    public OlderClocks(
            Transactions transactions,
            Function<String, List<Step>> trail,
            Map<String, List<Limits>> limits,
            Counting counting,
            InstantSource clock) {
        this.trail = trail;
        this.transactions = transactions;
        this.limits = Map.copyOf(limits);
        this.counting = counting;
        this.clock = clock;
    }

    @Override
    public void run() {
        if (!lookedFor && transactions.run(VersionInForce::of) >= CaseClock.SINCE_VERSION) {
            left.addAll(transactions.run(connection -> limits.keySet().stream()
                    .flatMap(service -> new ClockTable(connection).withDatesAlone(service).stream())
                    .toList()));
            lookedFor = true;
        }
        for (int done = 0; done < AT_A_TIME && !left.isEmpty(); done++) {
            adopt(left.element());
            left.remove(); // only now: without a quorum it is tried again
        }
    }

    private void adopt(String number) {
        try {
            transactions.run(connection -> {
                CaseFile file = new CaseTable(connection).byNumber(number).orElseThrow();
                CaseClock own = new CaseClock(connection, number, file.rootId(), clock.instant());
                trail.apply(number).reversed().stream()
                        .filter(step -> step.transition().equals("deadlines"))
                        .findFirst()
                        .ifPresent(set -> own.adopt(set.at(), limits.get(file.service()), counting));
                return number;
            });
        } catch (EngineException.Failed | EngineException.NotPermitted e) { // such as a year without a calendar
            LOG.warn("The case {} keeps its dates without a clock", number, e);
        }
    }
}
