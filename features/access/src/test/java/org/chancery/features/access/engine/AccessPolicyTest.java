package org.chancery.features.access.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Map;
import org.chancery.processes.ShippedPacks;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccessPolicyTest {

    @ParameterizedTest
    @CsvSource({
        "data-protection, health-summaries, treatment, hospital, true",
        "data-sharing, marriages, housing, city-hall, false"
    })
    void purposeNeedsAConsentOnlyIfThatChangesTheAnswer(
            String pack, String register, String purpose, String department, boolean expected) {
        Map<String, String> files = ShippedPacks.files(pack).texts();
        AccessPolicy policy = AccessPolicy.parse(files.get(register + ".access"), files.get(register + "-policy.dmn"));

        assertThat(policy.needsConsent(purpose, department, Instant.EPOCH, ZoneOffset.UTC))
                .isEqualTo(expected);
    }
}
