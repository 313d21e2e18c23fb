package org.chancery.features.attestations;

import org.chancery.processes.ShippedPacks;
import org.chancery.processes.scenario.PackScenarioRunner;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the shipped packs that issue licences, recognise them and manage signing keys. */
class LicencePacksTest {

    @ParameterizedTest
    @ValueSource(strings = {"e-licence", "cross-region-recognition", "identity-keys"})
    void scenariosPassWithAWitnessAndReachEveryStepAndRule(String name) {
        PackScenarioRunner.assertCovered(ShippedPacks.files(name));
    }
}
