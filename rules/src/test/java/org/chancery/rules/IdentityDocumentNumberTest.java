package org.chancery.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IdentityDocumentNumberTest {

    private static final LocalDate TODAY = LocalDate.of(2026, 11, 23);

    @ParameterizedTest
    @CsvSource({
        "510603 19951120 034x, 51060319951120034X",
        "911124199003070016, 911124199003070016",
        "820000199202291015, 820000199202291015",
        "can 1100 8108 0310, CAN110081080310",
        "h12345678, H12345678",
        "H1234567801, H12345678",
        "MA1234567, MA1234567",
        "tw 12345678, TW12345678",
        "usa 123456789, USA-123456789",
        "USA:123 456 789, USA-123456789",
        "KOR M12345678, KOR-M12345678",
        "D C01X00T47, DEU-C01X00T47"
    })
    void eachDocumentHasOneForm(String typed, String canonical) {
        assertThat(IdentityDocumentNumber.normalize(typed)).isEqualTo(canonical);
        assertThat(IdentityDocumentNumber.normalize(canonical)).isEqualTo(canonical);
        assertThat(IdentityDocumentNumber.validate(canonical, TODAY)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "650102199003074517, CHECK_CHARACTER",
        "65010219900307451, LENGTH",
        "65010219, LENGTH",
        "123456789, LENGTH",
        "911124199003070017, CHECK_CHARACTER",
        "CAN110081080311, CHECK_CHARACTER",
        "E12345678, DOCUMENT",
        "USA123456789, DOCUMENT",
        "H1234567, DOCUMENT",
        "CHN 650102199003074516, DOCUMENT",
        "CHN E12345678, COUNTRY",
        "ABC 123456789, COUNTRY",
        "HKG K12345678, COUNTRY"
    })
    void mistakeIsNotTakenForAnotherDocument(String typed, String error) {
        assertThat(IdentityDocumentNumber.validate(IdentityDocumentNumber.normalize(typed), TODAY)
                        .map(Enum::name))
                .contains(error);
    }
}
