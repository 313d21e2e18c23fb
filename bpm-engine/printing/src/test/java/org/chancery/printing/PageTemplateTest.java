package org.chancery.printing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PageTemplateTest {

    private static final Map<String, PrintValue> VALUES = Map.of(
            "name", PrintValue.of("<b>李</b>", "Li"),
            "amount", PrintValue.of("500000"),
            "empty", PrintValue.of(""),
            "owners",
                    PrintValue.ofRows(
                            List.of(Map.of("share", PrintValue.of("60")), Map.of("share", PrintValue.of("40")))));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {{name}} {{name.en}}                             | &lt;b&gt;李&lt;/b&gt; Li
            {{amount.amount}} {{amount.capitals}}            | 500,000.00 伍拾万元整
            {{#owners}}{{share}}/{{name.en}};{{/owners}}     | 60/Li;40/Li;
            {{#name}}{{amount.amount}}{{/name}}              | 500,000.00
            {{#empty}}a{{/empty}}{{#gone}}b{{/gone}}c        | c
            {{^empty}}a{{/empty}}{{^gone}}b{{/gone}}{{^name}}c{{/name}} | ab
            [{{gone.en}}{{name.class}}{{name.bytes}}]        | []
            """)
    void fillsInValuesAndNothingElse(String template, String page) {
        assertThat(new PageTemplate(template).fill(VALUES)).isEqualTo(page);
    }

    @Test
    void findsUnknownFieldsAndFormatsAlsoInSectionsThatWouldBeSkipped() {
        PageTemplate template =
                new PageTemplate("{{name}}{{issueDate.capitals}}{{^name}}{{nmae}}{{/name}}{{name.class}}{{#x}}{{/x}}");

        assertThat(template.findUnknown(Set.of("name"))).containsExactly("nmae", "name.class", "x");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{{{name}}}",
                "{{& name}}",
                "{{> /etc/passwd}}",
                "{{=< >=}}",
                "<script>1</script>",
                "<object data='file:///etc/passwd'></object>",
                "<link rel=stylesheet href='http://a/b'>",
                "<svg></svg>",
                "<a href='file:///etc/passwd' download>a</a>",
                "<img src='file:///etc/passwd'>",
                "<img src='data:image/svg+xml;base64,AA=='>",
                "<style>@import 'http://a/b';</style>",
                "<p style='background: url(file:///a.png)'>",
                "<style>p { color: {{name}} }</style>",
                "<p class='{{name}}'>",
                "<{{#name}}{{/name}}script>",
                "{{#empty}}<!--{{/empty}}<script>1</script>-->"
            })
    void refusesWhatCouldFetchRunOrInject(String template) {
        assertRefused(template, PrintException.Reason.FORBIDDEN);
    }

    @Test
    void refusesSectionsThatMultiplyWithoutBound() {
        assertRefused("{{#owners}}".repeat(40) + "{{/owners}}".repeat(40), PrintException.Reason.TOO_LARGE);
        assertRefused(
                "{{#owners}}".repeat(10) + "a".repeat(9000) + "{{/owners}}".repeat(10),
                PrintException.Reason.TOO_LARGE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{{#name}}", "{{/name}}", "{{#name}}{{/amount}}"})
    void refusesAnUnclosedSection(String template) {
        assertRefused(template, PrintException.Reason.SYNTAX);
    }

    private static void assertRefused(String template, PrintException.Reason reason) {
        assertThatThrownBy(() -> new PageTemplate(template).fill(VALUES))
                .isInstanceOfSatisfying(
                        PrintException.class,
                        error -> assertThat(error.reason()).isEqualTo(reason));
    }
}
