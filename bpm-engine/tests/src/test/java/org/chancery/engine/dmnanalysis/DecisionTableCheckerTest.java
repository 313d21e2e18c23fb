package org.chancery.engine.dmnanalysis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.workbench.ModelCheckService.Result;
import org.junit.jupiter.api.Test;

class DecisionTableCheckerTest {

    private static final String AGE = "age;integer | fee";

    @Test
    void aGapComesWithAnExample() {
        assertThat(findings(
                        "UNIQUE",
                        "kind;string;\"a\",\"b\" | age;number | fee",
                        "\"a\"|-|1",
                        "\"b\"|<18|2",
                        "\"b\"|>18|3"))
                .containsExactly("warning d table.gap example=kind = \"b\", age = 18");
    }

    @Test
    void wholeNumbersAndDaysHaveNothingBetweenThem() {
        assertThat(findings("UNIQUE", AGE, "<=17|1", ">=18|2")).isEmpty();
        assertThat(findings("UNIQUE", "date(day) | fee", "<=date(\"2026-12-31\")|1", ">=date(\"2027-01-01\")|2"))
                .isEmpty();
        assertThat(findings("UNIQUE", "age;number | fee", "<=17|1", ">=18|2"))
                .containsExactly("warning d table.gap example=age = 17.5");
    }

    @Test
    void stringsAreEndlessUnlessTheAllowedOnesAreListed() {
        assertThat(findings("UNIQUE", "kind;string | fee", "\"a\"|1", "\"b\"|2"))
                .containsExactly("warning d table.gap example=kind = \"…\"");
        assertThat(findings("UNIQUE", "kind;string;\"a\",\"b\" | fee", "\"a\"|1", "\"b\"|2"))
                .isEmpty();
    }

    @Test
    void overlapIsAnErrorWhereTheEngineWouldFailTheCase() {
        assertThat(findings("UNIQUE", AGE, "<=18|1", ">=18|1"))
                .containsExactly("error r2 table.overlap example=age = 18 other=1 row=2");
        assertThat(findings("ANY", AGE, "<=18|1", ">=18|2"))
                .containsExactly("error r2 table.disagree example=age = 18 other=1 row=2");
        assertThat(findings("ANY", AGE, "<=18|1", ">=18|1.0")).isEmpty();
        assertThat(findings("FIRST", AGE, "<=18|1", ">=18|2")).isEmpty();
        assertThat(codes("ANY", AGE, "<=18|age + 1", ">=18|age + 2")).containsExactly("warning r2 table.may-overlap");
    }

    @Test
    void rowThatNeverCountsNamesThoseThatTakeItsPlace() {
        assertThat(findings("FIRST", AGE, "<18|1", ">=18|2", "[10..20]|3"))
                .containsExactly("warning r3 table.shadowed others=1, 2 row=3");
        assertThat(findings("ANY", AGE, "<18|1", "-|1")).containsExactly("warning r1 table.subsumed others=2 row=1");
        assertThat(findings("COLLECT:MAX", AGE, "<18|1", "-|2"))
                .containsExactly("warning r1 table.subsumed others=2 row=1");
        assertThat(findings("COLLECT:SUM", AGE, "<18|1", "-|2", "(1..2)|3"))
                .containsExactly("warning r3 table.never row=3");
    }

    @Test
    void twoColumnsOfOneExpressionSeeOneValue() {
        assertThat(findings("UNIQUE", "age;integer | age;integer | fee", "-|<18|1", ">=18|<65|2", ">=65|-|3"))
                .isEmpty();
    }

    @Test
    void unanalysableCellIsOnlyAWarning() {
        assertThat(codes("UNIQUE", AGE, "< limit|1", ">= 18|2")).containsExactly("warning r1 table.computed");
        assertThat(codes("UNIQUE", "any | fee", "1|1", "\"a\"|2")).containsExactly("warning d table.mixed");
        assertThat(codes("UNIQUE", "age;integer | age >= 18;boolean | fee", "<18|-|1", "-|true|2"))
                .contains("warning d table.dependent", "warning r2 table.may-overlap")
                .noneMatch(finding -> finding.startsWith("error"));
    }

    @Test
    void columnWithoutATypeMayAllowValuesOfSeveralKinds() {
        assertThat(codes(
                        "FIRST",
                        "age;integer | fee;;\"waived\", >= 0",
                        "< 18|\"waived\"",
                        "< 60|5",
                        "< 70|-1",
                        "-|\"no\""))
                .containsExactly("error r3 table.not-allowed", "error r4 table.not-allowed");
    }

    @Test
    void cellsAreFeelAndFitTheirColumn() {
        assertThat(codes(
                        "COLLECT",
                        "kind;string;\"a\" | fee;integer;[0..9]",
                        "-|1",
                        "== \"a\"|1",
                        "5|1",
                        "\"b\"|1",
                        "-|1.5",
                        "-|10",
                        "-|1 +",
                        "-|-|1"))
                .filteredOn(finding -> finding.startsWith("error"))
                .containsExactly(
                        "error r2 table.feel",
                        "error r3 table.type",
                        "error r4 table.not-allowed",
                        "error r5 table.type",
                        "error r6 table.not-allowed",
                        "error r7 table.feel",
                        "error r8 table.cells");
        assertThat(codes("FIRST", "day;date | fee", "< date(\"2027-01-01\")|1")).containsExactly("warning d table.gap");
        assertThat(codes("FIRST", "age +;integer;\"a\" | fee", "-|1"))
                .containsExactly("error d table.formula", "error d table.allowed");
    }

    @Test
    void prioritiesAndLogicAreRequiredAndADefaultClosesGaps() {
        assertThat(codes("PRIORITY", AGE, "<18|1")).containsExactly("error d table.policy", "warning d table.gap");
        String withDefault = DecisionTableBuilder.table("FIRST", AGE, List.of("<18|1"))
                .replace("</output>", "<defaultOutputEntry><text>0</text></defaultOutputEntry></output>");
        assertThat(codes(DecisionTableBuilder.check(withDefault))).isEmpty();
        assertThat(codes(DecisionTableBuilder.check(DecisionTableBuilder.file("<decision id='d'/>"))))
                .containsExactly("error d table.no-logic");
    }

    @Test
    void requirementsLeadSomewhereAndNeverBack() {
        String file = DecisionTableBuilder.file(decisionRequiring("a", "b")
                + decisionRequiring("b", "a")
                + decisionRequiring("c", "a")
                + decisionRequiring("d", "gone"));
        assertThat(codes(DecisionTableBuilder.check(file)))
                .containsExactly("error a table.cycle", "error b table.cycle", "error d table.requirement");
    }

    @Test
    void tableOfTwoThousandRowsIsAnalysedToItsEnd() {
        String[] rows = IntStream.range(0, 2_000)
                .filter(row -> row != 1_990)
                .mapToObj(row -> "[" + row * 10 + ".." + (row * 10 + 10) + ")|" + row)
                .toArray(String[]::new);
        assertThat(findings("UNIQUE", "sum;number;[0..20000) | fee", rows))
                .containsExactly("warning d table.gap example=sum = 19900");
    }

    @Test
    void tooComplexTableIsReportedAsNotAnalysed() {
        Random random = new Random(1);
        String head =
                IntStream.range(0, 120).mapToObj(i -> "b" + i + ";boolean|").collect(Collectors.joining());
        String[] rows = Stream.generate(() -> {
                    String[] cells = Stream.generate(() -> "-").limit(120).toArray(String[]::new);
                    random.ints(3, 0, 120).forEach(i -> cells[i] = String.valueOf(random.nextBoolean()));
                    return String.join("|", cells) + "|1";
                })
                .limit(520)
                .toArray(String[]::new);
        assertThat(codes("COLLECT", head + "fee", rows)).contains("warning d table.too-large");
    }

    @Test
    void cellThatWouldKeepTheParserBusyIsNotRead() {
        for (String opening : List.of("(", "[", "x in (", "(]1..2] or ")) {
            assertThat(codes("FIRST", AGE, opening.repeat(99) + "1|1")).containsExactly("warning r1 table.unread");
        }
    }

    @Test
    void excessFindingsAreTruncatedWithANote() {
        assertThat(codes("UNIQUE", AGE, Stream.generate(() -> "-|1").limit(100).toArray(String[]::new)))
                .hasSize(26)
                .endsWith("warning d table.more");
    }

    private static String decisionRequiring(String id, String other) {
        return "<decision id='" + id + "'><informationRequirement><requiredDecision href='#" + other
                + "'/></informationRequirement><literalExpression><text>1</text></literalExpression></decision>";
    }

    private static List<String> codes(String policy, String head, String... rows) {
        return codes(DecisionTableBuilder.check(DecisionTableBuilder.table(policy, head, List.of(rows))));
    }

    private static List<String> codes(Result verdict) {
        return lines(verdict)
                .map(line -> line.replaceAll("(table\\.\\S+).*", "$1"))
                .toList();
    }

    private static List<String> findings(String policy, String head, String... rows) {
        return lines(DecisionTableBuilder.check(DecisionTableBuilder.table(policy, head, List.of(rows))))
                .toList();
    }

    private static Stream<String> lines(Result verdict) {
        return Stream.concat(
                verdict.errors().stream().map(finding -> "error " + format(finding)),
                verdict.warnings().stream().map(finding -> "warning " + format(finding)));
    }

    private static String format(Finding finding) {
        return finding.element() + " " + finding.code()
                + new TreeMap<>(finding.details())
                        .entrySet().stream()
                                .filter(detail -> !detail.getKey().startsWith("decision"))
                                .map(detail -> " " + detail)
                                .collect(Collectors.joining());
    }
}
