package org.chancery.console.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;

class UserFileParserTest {

    private static byte[] fileInGbk(String row) {
        return ("username,name,department,roles,groups,identifier\r\n" + row).getBytes(Charset.forName("GBK"));
    }

    @Test
    void readsAFileThatExcelHasSavedInChina() {
        assertThat(UserFileParser.parse(fileInGbk("xie,谢英,amr,clerk,amr,")))
                .singleElement()
                .hasFieldOrPropertyWithValue("name", "谢英");
    }

    @Test
    void refusesAnIdentityNumberThatASpreadsheetHasRounded() {
        assertThatThrownBy(() -> UserFileParser.parse(fileInGbk("xie,谢英,amr,clerk,amr,6.50102E+17")))
                .hasMessageContaining("user.damaged");
    }
}
