package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.Legislature.AT_ONCE;
import static org.chancery.engine.Legislature.COLLEAGUE;
import static org.chancery.engine.Legislature.GROUND;
import static org.chancery.engine.Legislature.keeping;
import static org.chancery.engine.casework.BareEngine.ANALYST;
import static org.chancery.engine.casework.BareEngine.AUDITOR;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.Enactments.Attempt;
import org.chancery.engine.Enactments.Rule;
import org.chancery.engine.Enactments.State;
import org.chancery.engine.Enactments.Terms;
import org.chancery.engine.Enactments.Way;
import org.chancery.engine.trial.InMemoryLedger;
import org.chancery.engine.trial.KeysInMemory;
import org.chancery.engine.trial.TrialDatabase;
import org.chancery.ledger.LedgerException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that an office's releases survive restarts, product upgrades and tampering with the node's disk. */
@EachDatabase
class EnactmentRestartTest {

    private static final ModelFiles FIRST = Legislature.files("permit");

    private final Permits.Time clock = new Permits.Time();
    private final InMemoryLedger ledger = new InMemoryLedger();
    private final KeysInMemory keys = new KeysInMemory();

    @TempDir
    private Path folder;

    private EngineConfig config;
    private Legislature law;

    private void start(ModelFiles shipped) {
        Optional.ofNullable(law).ifPresent(before -> before.engine().close());
        config = Legislature.config("engine-1", folder, clock, shipped);
        law = new Legislature(EngineNode.start(config, ledger, keys), "permit");
    }

    @AfterEach
    void stop() {
        law.engine().close();
    }

    private static ModelFiles release(String title) {
        return FIRST.with(Map.of("permit_en.properties", "title=" + title));
    }

    private Optional<LocalDate> inTwoDays() {
        return Optional.of(LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC).plusDays(2));
    }

    @Test
    void aStartDeploysWhatWasDueAndNeverWhatItShipsInPlaceOfTheOfficesOwn() throws InterruptedException {
        start(FIRST);
        start(release("Second"));
        assertThat(law.version()).as("a release replaces a release").isEqualTo(2);
        String id = law.enact(law.draft(), keeping(inTwoDays()));

        law.engine().close();
        law = null;
        clock.pass(Duration.ofDays(3));
        start(release("Third"));
        LicenceNode.until("the date has passed while the node stood", () -> law.version() == 3);
        start(release("Third"));

        assertThat(law.version()).isEqualTo(3);
        assertThat(law.told("enactment-in-force", id)).hasSize(1);
        assertThat(law.enactments().heldBack(ANALYST))
                .containsExactly(new Enactments.Shipped("permit", release("Third")));
        assertThat(law.enactments().attempts(AUDITOR)).extracting(Attempt::way).containsExactly(Way.FILE);

        start(release("Second"));
        assertThat(law.version()).isEqualTo(3);
        assertThat(law.enactments().heldBack(ANALYST)).isEmpty();
        LicenceNode.agrees(law.engine());
    }

    @Test
    void anApprovalThatWasWrittenIntoTheDatabaseDeploysNothing() throws SQLException {
        start(FIRST);
        String draft = law.draft();
        String id = law.propose(draft, keeping(inTwoDays()));

        try (Connection beside = TrialDatabase.connect(config.database());
                Statement statement = beside.createStatement()) {
            statement.execute("insert into CH_ENACTMENT_STEP select ENACTMENT_, 'APPROVED', 'p-colleague', ORG_, ROLE_,"
                    + " AT_, REASON_, RECORD_ from CH_ENACTMENT_STEP");
            statement.execute("update CH_ENACTMENT set STATE_ = 'APPROVED', DUE_AT_ = 1");
        }
        assertThat(law.engine().audit(AUDITOR).differences()).isNotEmpty();

        assertThat(law.course(law.file("65")).version()).isEqualTo(1);
        assertThat(law.told("enactment-in-force", id)).isEmpty();
        assertThat(law.newest(draft).state()).isEqualTo(State.FAILED);
    }

    @Test
    void aMigrationThatWasWrittenIntoTheDatabaseIsNotOrdered() throws Exception {
        start(FIRST);
        String open = law.file("65");
        String forged = law.enact(law.draft(), AT_ONCE);
        try (Connection beside = TrialDatabase.connect(config.database());
                Statement statement = beside.createStatement()) {
            statement.execute("update CH_ENACTMENT set MIGRATE_AT_ = 1");
        }
        String later =
                law.enact(law.draft(), new Terms(GROUND, Optional.empty(), Rule.MIGRATE, Optional.empty(), Map.of()));

        ledger.nextTerm(); // a new leader runs its background tasks immediately
        LicenceNode.until(
                "a round has seen both",
                () -> !law.told("enactment-rule-applied", later).isEmpty());
        LicenceNode.await(law.engine(), Availability.OPEN);

        assertThat(law.enactments().progress(AUDITOR, forged).total()).isZero();
        assertThat(law.course(open).version()).isEqualTo(1);
    }

    @Test
    void anApprovalWithoutAQuorumLeavesNoTraceOfItsDeployment() throws InterruptedException {
        start(FIRST);
        String draft = law.draft("\"review\"", "\"examine\"");
        String id = law.propose(draft, AT_ONCE);
        String model = ModelFiles.hash(
                law.drafts().files(ANALYST, law.last(draft)).texts().get("permit.bpmn"));

        ledger.beforeCommit(entry -> {
            throw new LedgerException.NoQuorum("none");
        });
        assertThatThrownBy(() -> law.enactments().approve(COLLEAGUE, id)).isInstanceOf(EngineException.NoQuorum.class);
        ledger.beforeCommit(entry -> {});
        LicenceNode.await(law.engine(), Availability.OPEN);

        assertThat(law.newest(draft).state()).isEqualTo(State.PROPOSED);
        assertThat(law.engine().models().publicByHash(model)).isEmpty();
        assertThat(law.course(law.file("65")).tokens()).containsExactly("review");
        law.enactments().approve(COLLEAGUE, id);
        assertThat(law.version()).isEqualTo(2);
        assertThat(law.engine().models().publicByHash(model)).isPresent();
        assertThat(law.course(law.file("65")).tokens()).containsExactly("examine");
        LicenceNode.agrees(law.engine());
    }
}
