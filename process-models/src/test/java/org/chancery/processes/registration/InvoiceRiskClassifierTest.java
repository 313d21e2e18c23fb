package org.chancery.processes.registration;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InvoiceRiskClassifierTest {

    @ParameterizedTest
    @CsvSource({"0, none", "1, few", "2, few", "3, several", "1000, several"})
    void classifiesStaff(int expected, String type) {
        assertThat(InvoiceRiskClassifier.staff(expected)).isEqualTo(type);
    }

    @Test
    void classifiesCapital() {
        assertThat(InvoiceRiskClassifier.capital(new BigDecimal("5000000.00"))).isEqualTo("usual");
        assertThat(InvoiceRiskClassifier.capital(new BigDecimal("5000000.01"))).isEqualTo("large");
    }

    @ParameterizedTest
    @CsvSource({"0, own", "1, shared", "2, shared", "3, crowded", "9, crowded", "10, mass", "5000, mass"})
    void classifiesAddress(long others, String type) {
        assertThat(InvoiceRiskClassifier.address(others)).isEqualTo(type);
    }
}
