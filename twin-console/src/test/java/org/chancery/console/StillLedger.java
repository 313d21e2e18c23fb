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
 * Keeps a node's background records from interfering with a test. Such a record could have an unknown outcome when the
 * test breaks the quorum, change the metrics under test, or redraw a screen during a click.
 */
public final class StillLedger {

    /** A setting that defers login records until the node stops. */
    static final String LOGINS_WAIT = "chancery.login.record-each=1d";

    private static final Insistence PATIENT = new Insistence(Duration.ofSeconds(60));

    private StillLedger() {}

    /** Waits until every staff account is enrolled. */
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
