package org.chancery.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.chancery.console.account.AccountStore;
import org.chancery.console.account.UserAccount;
import org.chancery.engine.Actor;
import org.chancery.engine.Engine;
import org.chancery.engine.OrganisationService;
import org.chancery.engine.fixtures.RetryingClient;

/**
 * Keeps a node's background records from interfering with a test. Such a record could have an unknown outcome when the
 * test breaks the quorum, change the metrics under test, or redraw a screen during a click.
 */
public final class QuietLedgerFixture {

    /** A setting that defers login records until the node stops. */
    static final String DEFER_LOGIN_RECORDS = "chancery.login.audit-interval=1d";

    private static final RetryingClient RETRY = new RetryingClient(Duration.ofSeconds(60));

    private QuietLedgerFixture() {}

    /** Waits until every staff account is enrolled. */
    public static void awaitStaff(Engine engine, AccountStore accounts) {
        Actor admin = accounts.findByUsername("admin").orElseThrow().actor();
        List<String> staff = accounts.all().stream()
                .map(UserAccount::actor)
                .filter(actor -> actor.groups().contains(actor.organisation()))
                .map(Actor::personId)
                .toList();
        long end = System.nanoTime() + RETRY.timeout().toNanos();
        while (!enrolledPersonIds(engine.organisation(), admin).containsAll(staff)) {
            assertThat(System.nanoTime()).as("time until all are enrolled").isLessThan(end);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
    }

    private static List<String> enrolledPersonIds(OrganisationService organisation, Actor admin) {
        OrganisationService.OrgChart chart = RETRY.call(() -> organisation.chart(admin));
        return chart.members().stream()
                .map(OrganisationService.Member::personId)
                .toList();
    }
}
