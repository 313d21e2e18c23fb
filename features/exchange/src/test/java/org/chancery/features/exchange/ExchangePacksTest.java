package org.chancery.features.exchange;

import org.chancery.processes.ShippedPacks;
import org.chancery.processes.scenario.PackScenarioRunner;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the shipped packs that use connectors, offers and feeds. */
class ExchangePacksTest {

    /** @param untraced the rows of access policies and of decisions on personal data, which leave no trace */
    @ParameterizedTest
    @CsvSource({
        "data-sharing, custodian statutory-duty otherwise",
        "provident-fund, overdue outstanding loan-couple loan-single withdrawal-couple withdrawal-single",
        "tax-audit, ''",
        "zero-material, ''"
    })
    void scenariosPassWithAWitnessAndReachEveryStepAndRule(String name, String untraced) {
        PackScenarioRunner.assertCovered(ShippedPacks.files(name), untraced);
    }
}
