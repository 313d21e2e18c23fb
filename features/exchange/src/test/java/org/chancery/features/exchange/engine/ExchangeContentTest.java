package org.chancery.features.exchange.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.chancery.engine.api.json.JsonCodec;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExchangeContentTest {

    @ParameterizedTest
    @CsvSource({
        "5, 18446744073709551621, false",
        "0.10000000000000000001, 0.1, false",
        "5, '\"5\"', false",
        "60000, 6.00e4, true"
    })
    void commitmentBindsTheExactValueOfANumber(String one, String other, boolean same) {
        assertThat(commit(one).equals(commit(other))).isEqualTo(same);
    }

    private static String commit(String amount) {
        return ExchangeContent.commit("salt", JsonCodec.parse("{\"amount\": [" + amount + "]}"));
    }
}
