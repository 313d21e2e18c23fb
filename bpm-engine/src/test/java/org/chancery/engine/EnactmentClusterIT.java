package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.Legislature.COLLEAGUE;
import static org.chancery.engine.Legislature.GROUND;
import static org.chancery.engine.casework.BareEngine.ANALYST;
import static org.chancery.engine.casework.BareEngine.AUDITOR;

import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.Enactments.Rule;
import org.chancery.engine.Enactments.Terms;
import org.chancery.ledger.Quorum;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Node;

/** Tests a release approved through standbys, where the leader crashes before the effective date. */
@Tag(Suite.CLUSTER)
class EnactmentClusterIT extends OnThreeNodes {

    private final Permits.Time clock = new Permits.Time();

    @Override
    void start(int node) {
        Quorum quorum = Quorum.start(config(node));
        EngineConfig config = Legislature.config("engine-" + node, folder(node), clock, Legislature.files("permit"));
        nodes.put(node, new Node(quorum, EngineNode.start(config, quorum.ledger(), quorum.personKeys())));
    }

    @Test
    void theNextLeaderDeploysItOnceAndMigrates() throws InterruptedException {
        Legislature one = new Legislature(standbys().getFirst(), "permit");
        Legislature other = new Legislature(standbys().getLast(), "permit");
        String open = one.file("65");
        LocalDate day = LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC).plusDays(2);
        String id = one.propose(
                one.draft("\"review\"", "\"examine\""),
                new Terms(GROUND, Optional.of(day), Rule.MIGRATE, Optional.empty(), Map.of("review", "examine")));
        Legislature.refuses("enactment.same-person", () -> one.enactments().approve(ANALYST, id));
        other.enactments().approve(COLLEAGUE, id);

        nodes.remove(leader()).die();
        clock.pass(Duration.ofDays(2));

        assertThat(one.course(one.file("65")).version()).isEqualTo(2);
        await("the open case is migrated", () -> other.course(open).version() == 2);
        assertThat(other.told("enactment-in-force", id)).hasSize(1);
        assertThat(other.enactments().attempts(AUDITOR)).hasSize(1);
    }
}
