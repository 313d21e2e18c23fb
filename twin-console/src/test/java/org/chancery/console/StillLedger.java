package org.chancery.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.chancery.console.access.Account;
import org.chancery.console.access.Accounts;
import org.chancery.engine.Actor;
import org.chancery.engine.Duties;
import org.chancery.engine.Engine;
import org.chancery.engine.trial.Insistence;

/**
 * Keeps what a node records unasked out of a test's way: such a record would be in doubt when the test takes the quorum
 * away, move figures that the test's own act is to move, and have screens drawn anew under the pointer.
 */
public final class StillLedger {

    /** With this setting log-ins are recorded when the node stops, and no sooner. */
    static final String LOGINS_WAIT = "chancery.login.record-each=1d";

    private static final Insistence PATIENT = new Insistence(Duration.ofSeconds(60));

    private StillLedger() {}

    /** Waits until every account that works for its organisation is enrolled. */
    public static void awaitStaff(Engine engine, Accounts accounts) {
        Actor admin = accounts.byName("admin").orElseThrow().actor();
        List<String> staff = accounts.all().stream()
                .map(Account::actor)
                .filter(actor -> actor.groups().contains(actor.organisation()))
                .map(Actor::personId)
                .toList();
        long end = System.nanoTime() + PATIENT.patience().toNanos();
        while (!enrolled(engine.workplace().duties(), admin).containsAll(staff)) {
            assertThat(System.nanoTime()).as("time until all are enrolled").isLessThan(end);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
    }

    private static List<String> enrolled(Duties duties, Actor admin) {
        Duties.Chart chart = PATIENT.on(() -> duties.chart(admin));
        return chart.members().stream().map(Duties.Member::personId).toList();
    }
}
