package org.chancery.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneId;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.chancery.ledger.CommittedValue;
import org.chancery.ledger.CommittedValue.Disclosure;
import org.chancery.ledger.CommittedValue.PersonalField;
import org.chancery.ledger.Salt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that each type of committed value is formatted readably, and that unknown forms are not hidden. */
class CommittedValueFormatterTest {

    private static final ZoneId SHANGHAI = ZoneId.of("Asia/Shanghai");
    private static final Salt SALT = new Salt(new byte[Salt.LENGTH]);
    private static final String COMMITMENT = "Rri6VQgYnpTTlylWSYZ9UdVWUOZwD0wBvJx0nCGTzJQ";
    private static final Map<String, String> FILES = Map.of(
            "est_en.properties", "field.scope=Scope\noption.scope.software=Software\noption.scope.retail=Retail",
            "est_zh_CN.properties", "field.scope=经营范围\noption.scope.software=软件\noption.scope.retail=零售");

    private static CommittedValueFormatter formatter(Locale locale) {
        VerifierMessages messages = new VerifierMessages(locale);
        return new CommittedValueFormatter(messages, SHANGHAI, messages.titles(FILES));
    }

    private static String format(Locale locale, String name, String value) {
        return formatter(locale).formatValue(disclosedValue(name, new Disclosure(SALT, value, Optional.empty())));
    }

    private static CommittedValue disclosedValue(String name, Disclosure disclosure) {
        return new CommittedValue(0, name, Optional.of(disclosure));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "string:云杉: 软件 | 云杉: 软件 | 云杉: 软件",
                "string:1000000.00 | 1,000,000.00 | 1,000,000.00",
                "string:91310000775785552 | 91310000775785552 | 91310000775785552",
                "string: | – (left empty) | –（留空）",
                "string:true | true | true",
                "string:[typed by hand | [typed by hand | [typed by hand",
                "string:[] | – (left empty) | –（留空）",
                "null: | – (no value) | –（无值）",
                "date: | – (no value) | –（无值）",
                "boolean:1 | yes | 是",
                "boolean:0 | no | 否",
                "boolean:2 | 2 (of the type boolean) | 2（类型：boolean）",
                "long:8 | 8 | 8",
                "long:-9007199254740993 | -9,007,199,254,740,993 | -9,007,199,254,740,993",
                "integer:1000000 | 1,000,000 | 1,000,000",
                "decimal:1234.5 | 1,234.5 | 1,234.5",
                "temporal:{\"$date\":\"2027-01-31\"} | 2027-01-31 | 2027-01-31",
                "json:[{\"$number\":\"12345678901234567.89\"}] | 12,345,678,901,234,567.89 | 12,345,678,901,234,567.89",
                "decimal:3.0 | 3 | 3",
                "decimal:-0.25 | -0.25 | -0.25",
                "decimal:1.0E12 | 1.0E12 | 1.0E12",
                "decimal:NaN | NaN (of the type decimal) | NaN（类型：decimal）",
                "long:12x | 12x (of the type long) | 12x（类型：long）",
                "date:1795514400000 | 2026-11-24 18:00:00 China Standard Time | 2026-11-24 18:00:00 中国标准时间",
                "date:soon | soon (of the type date) | soon（类型：date）",
                "bytes:0aff | 0aff (of the type bytes) | 0aff（类型：bytes）",
                "xml:{} | {} (of the type xml) | {}（类型：xml）",
                "no form at all | no form at all | no form at all"
            })
    void formatsAVariable(String value, String english, String chinese) {
        assertThat(format(Locale.ENGLISH, "any", value)).isEqualTo(english);
        assertThat(format(Locale.SIMPLIFIED_CHINESE, "any", value)).isEqualTo(chinese);
    }

    @Test
    void dateIncludesItsTimeZone() {
        CommittedValue due = disclosedValue("due", new Disclosure(SALT, "date:1795514400000", Optional.empty()));
        CommittedValueFormatter elsewhere =
                new CommittedValueFormatter(new VerifierMessages(Locale.ENGLISH), ZoneId.of("UTC"), Map.of());
        assertThat(elsewhere.formatValue(due)).isEqualTo("2026-11-24 10:00:00 Coordinated Universal Time");
    }

    @Test
    void choicesAndTheirFieldsHaveTheTitlesOfTheCasesFiles() {
        assertThat(format(Locale.ENGLISH, "scope", "string:software")).isEqualTo("Software");
        assertThat(format(Locale.SIMPLIFIED_CHINESE, "scope", "string:[\"software\",\"retail\",\"other\"]"))
                .isEqualTo("软件、零售、other");
        assertThat(formatter(Locale.ENGLISH).formatName("scope")).isEqualTo("Scope");
        assertThat(formatter(Locale.SIMPLIFIED_CHINESE).formatName("scope[1]")).isEqualTo("经营范围 2");
        assertThat(formatter(Locale.ENGLISH).formatName("unknown")).isEqualTo("unknown");
        assertThat(formatter(Locale.ENGLISH).formatName("inputs.scope")).isEqualTo("Decided on: Scope");
    }

    @Test
    void aDecisionsPartsAreJson() {
        assertThat(format(Locale.ENGLISH, "inputs.age", "true")).isEqualTo("yes");
        assertThat(format(Locale.ENGLISH, "inputs.age", "null")).isEqualTo("– (no value)");
        assertThat(format(Locale.ENGLISH, "outputs.ground", "\"null\"")).isEqualTo("– (no value)");
        assertThat(format(Locale.ENGLISH, "outputs.fee", "12000")).isEqualTo("12,000");
        assertThat(format(Locale.ENGLISH, "outputs.scope", "\"software\"")).isEqualTo("Software");
        assertThat(format(Locale.SIMPLIFIED_CHINESE, "outputs.due", "\"2026-11-24T10:00:00Z\""))
                .isEqualTo("2026-11-24 18:00:00 中国标准时间");
        assertThat(format(Locale.ENGLISH, "rules", "[\"a\",\"b\"]")).isEqualTo("a, b");
    }

    @Test
    void textThatOnlyLooksLikeATimeStaysAText() {
        assertThat(format(Locale.ENGLISH, "outputs.due", "\"+1000000000-12-31T23:59:59Z\""))
                .isEqualTo("+1000000000-12-31T23:59:59Z");
    }

    @Test
    void personalFieldIsItsTextOrSaysThatOnlyItsHashIsShown() {
        PersonalField personal = new PersonalField("EST-1", SALT, "{\"scope\":\"retail\",\"share\":60,\"since\":null}");
        assertThat(formatter(Locale.ENGLISH)
                        .formatValue(disclosedValue("who[0]", new Disclosure(SALT, COMMITMENT, Optional.of(personal)))))
                .isEqualTo("Scope: Retail, share: 60, since: – (no value)");
        PersonalField number = new PersonalField("EST-1", SALT, "650102199003074516");
        assertThat(formatter(Locale.ENGLISH)
                        .formatValue(disclosedValue("id", new Disclosure(SALT, COMMITMENT, Optional.of(number)))))
                .isEqualTo("650102199003074516");
        assertThat(format(Locale.SIMPLIFIED_CHINESE, "id", COMMITMENT))
                .startsWith("（个人信息")
                .contains(COMMITMENT);
        assertThat(formatter(Locale.ENGLISH).formatValue(new CommittedValue(0, "id", Optional.empty())))
                .startsWith("(withheld");
    }
}
