package org.chancery.engine.form;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Set;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.spi.form.FormInputValidator;
import org.chancery.engine.spi.form.FormSchema;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shows which spellings a form accepts, and what it stores. */
class TypedInputTest {

    private static final String FORM = """
            {"id": "f", "components": [
              {"type": "number", "key": "number"},
              {"type": "datetime", "subtype": "date", "key": "day"},
              {"type": "textfield", "key": "name"},
              {"type": "textfield", "key": "amount", "validate": {"pattern": "^[0-9]+([.][0-9]{1,2})?$"}},
              {"type": "textfield", "key": "mobile", "validate": {"pattern": "^1[3-9][0-9]{9}$"}},
              {"type": "textfield", "key": "account", "validate": {"pattern": "^[0-9]{8,34}$"}},
              {"type": "textfield", "key": "mail", "validate": {"validationType": "email"}},
              {"type": "textfield", "key": "key", "properties": {"privacy": "public", "lookup": "things"}}]}""";

    private static final Set<String> KEYS = Set.of("ZB-2026-1", "ab", "AB", "云杉（新疆）");

    private final FormInputValidator validator = new FormInputValidator(Map.of(), (source, key) -> KEYS.contains(key));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            number  | 500,000                  | 500000
            number  | －１，２００．５         | -1200.5
            number  | 1\u202F000\u202F000      | 1000000
            day     | ２０２７/3/1             | 2027-03-01
            amount  | ５００．５０             | 500.50
            mobile  | 139 0991 2345            | 13909912345
            mobile  | +86 １３９-0991-2345     | 13909912345
            account | 6222 0212 3456 7890 123  | 6222021234567890123
            mail    | Li＠example.org\u200B    | Li@example.org
            key     | \uFEFFｚｂ–2026–1\u00A0  | ZB-2026-1
            key     | ab                       | ab
            key     | 云杉（新疆）\u200B       | 云杉（新疆）
            name    | 阿依\u200C古丽·Ａ\u00A01 | 阿依\u200C古丽·Ａ\u00A01
            """)
    void clearInputIsStoredInOneForm(String field, String typed, String stored) throws Exception {
        Object value =
                validator.validate(FormSchema.parse(FORM), Map.of(field, typed)).get(field);

        assertThat(CaseValues.toText(value)).isEqualTo(stored);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            number  | 1,50          | field.number
            number  | 0,500         | field.number
            number  | 1.000,50      | field.number
            number  | 1 50          | field.number
            number  | 10²           | field.number
            day     | 3/1/2027      | field.date
            amount  | 1,50          | field.pattern
            amount  | -500          | field.pattern
            amount  | 10000-20000   | field.pattern
            mobile  | 139 0991 234  | field.pattern
            account | 6.22202E+18   | field.damaged
            key     | ZB-2026-2     | field.lookup
            """)
    void unclearInputIsRefused(String field, String typed, String code) {
        assertThatThrownBy(() -> validator.validate(FormSchema.parse(FORM), Map.of(field, typed)))
                .isInstanceOfSatisfying(
                        InvalidInput.class,
                        invalid ->
                                assertThat(invalid.problems().getFirst().code()).isEqualTo(code));
    }
}
