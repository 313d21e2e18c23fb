package org.chancery.features.city.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.fixtures.TestActors.ADMIN;
import static org.chancery.engine.fixtures.TestActors.OFFICER;
import static org.chancery.engine.fixtures.TestActors.SECOND_OFFICER;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.ThreeNodeFixture;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.erasure.ErasureService;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.fixtures.TestEngines;
import org.chancery.engine.fixtures.TestTimers;
import org.chancery.engine.node.EngineNode;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests device keys and household erasure through standbys. */
@Tag(Suite.CLUSTER)
class CityStandbyIT extends ThreeNodeFixture {

    @Override
    protected void start(int node) {
        LedgerNode ledgerNode = LedgerNode.start(config(node));
        EngineConfig config = TestEngines.licenceConfig(
                        "engine-" + node,
                        new EngineConfig.Database.H2(directory(node).resolve("engine/h2")))
                .withTimers(TestTimers.FAST);
        nodes.put(node, new Node(ledgerNode, EngineNode.start(config, ledgerNode.ledger(), ledgerNode.subjectKeys())));
    }

    @Test
    void keysAreIssuedAndErasedAtStandbysAsAtTheLeader() throws Exception {
        List<Engine> standbys = standbys();
        Engine here = standbys.getFirst();
        Engine there = standbys.getLast();

        Map<String, String> keys = here.service(DeviceService.class).issueKeys(ADMIN, List.of("lamp"), "");
        assertThat(nodes.get(leader()).engine().service(DeviceService.class).credentials(Actor.TWIN, 0))
                .as("the leader has the key that a standby has shown")
                .singleElement()
                .satisfies(lamp -> assertThat(lamp.key()).contains(keys.get("lamp")));
        assertHouseholdErasureViaStandbys(here, there, "lamp");
        assertNodesConsistent();
    }

    private void assertHouseholdErasureViaStandbys(Engine here, Engine there, String device) throws Exception {
        HouseholdService leading = nodes.get(leader()).engine().service(HouseholdService.class);
        HouseholdService first = here.service(HouseholdService.class);
        HouseholdService second = there.service(HouseholdService.class);
        assertThat(first.findKey(Actor.TWIN, device, 1)).isEmpty();
        byte[] key = leading.currentKeys(Actor.TWIN, Set.of(device)).get(device).secret();
        assertThat(second.findKey(Actor.TWIN, device, 1))
                .as("a standby has a key that was made just now")
                .hasValue(key);
        await(
                "also one that missed it before",
                () -> first.findKey(Actor.TWIN, device, 1).isPresent());

        first.moveIn(ADMIN, device, 1);
        String id = first.requestErasure(OFFICER, device, 1, ErasureService.LegalBasis.PERSON_REQUEST);
        second.confirmErasure(SECOND_OFFICER, id);

        await(
                "it is carried out on every voter",
                () -> second.findErasure(OFFICER, id)
                        .filter(erasure -> erasure.purged().size() == nodes.size())
                        .isPresent());
        assertThat(List.of(leading, first, second))
                .allSatisfy(
                        node -> assertThat(node.findKey(Actor.TWIN, device, 1)).isEmpty());
        assertThat(leading.currentKeys(Actor.TWIN, Set.of(device)).get(device).tenancy())
                .isEqualTo(2);
        assertThat(second.certificate(OFFICER, id).text()).contains("subject-erased", device);
    }
}
