package org.chancery.engine.modeldiff;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class DmnDiffTest {

    private static final String SIZE = input("size");
    private static final String RISK = input("risk");
    private static final String A = rule("a", "1", "-", "10");
    private static final String B = rule("b", "2", "-", "25");
    private static final String C = rule("c", "3", "9", "50");
    static final String TABLE = """
            <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="d">
              <inputData id="firm" name="Firm"/>
              <decision id="quota" name="Quota"><decisionTable id="t" hitPolicy="FIRST">
                %s<output id="o" name="monthly" label="monthly invoices" typeRef="integer"/>%s
              </decisionTable></decision>
            </definitions>""".formatted(SIZE + RISK, A + B + C);

    private static String input(String name) {
        return "<input id='%s'><inputExpression typeRef='number'><text>%<s</text></inputExpression></input>"
                .formatted(name);
    }

    private static String rule(String id, String first, String second, String result) {
        return "<rule id='%s'>%s%s<outputEntry><text>%s</text></outputEntry></rule>"
                .formatted(id, entry(first), entry(second), result);
    }

    private static String entry(String test) {
        return "<inputEntry><text>" + test + "</text></inputEntry>";
    }

    private static List<String> diff(String... edits) {
        return ModelDiffFixture.of("q.dmn", TABLE, edits);
    }

    @Test
    void changedRuleIsOneNamedChange() {
        assertThat(diff(">50<", ">80<")).containsExactly("CHANGES “Quota”, row 3, monthly invoices: was 50, is 80.");
    }

    @Test
    void rowThatComesOrGoesDoesNotMoveTheOthers() {
        assertThat(diff(A, "", C, C + rule("n", "4", "-", "99")))
                .containsExactly(
                        "CHANGES Row 1 of “Quota” was removed. [when size: 1, then monthly: 10]",
                        "CHANGES Row 3 of “Quota” is new. [when size: 4, then monthly: 99]");
    }

    @Test
    void rulesWithNewIdsAreKnownByTheirContent() {
        assertThat(diff(C, rule("x", "3", "9", "80")))
                .containsExactly(
                        "CHANGES “Quota”, row 3, monthly invoices: was 50, is 80.",
                        "COSMETIC Row 3 of “Quota” has another id: was c, is x.");
    }

    @Test
    void orderOfRowsCountsWhereTheHitPolicyReadsIt() {
        String moved = " “Quota”: row 3 was moved, and is row 1.";
        assertThat(diff(A + B + C, C + A + B)).containsExactly("CHANGES" + moved);
        assertThat(ModelDiffFixture.of(
                        "q.dmn", ModelDiffFixture.applyEdits(TABLE, "FIRST", "UNIQUE"), A + B + C, C + A + B))
                .containsExactly("COSMETIC" + moved);
    }

    @Test
    void cellsFollowTheirColumns() {
        String swapped = rule("a", "-", "1", "10") + rule("b", "-", "2", "25") + rule("c", "9", "3", "50");
        assertThat(diff(SIZE + RISK, RISK + SIZE, A + B + C, swapped))
                .singleElement()
                .asString()
                .startsWith("COSMETIC");
        assertThat(diff(SIZE + RISK, RISK + SIZE))
                .contains("CHANGES “Quota”, row 3, size: was 3, is 9.", "CHANGES “Quota”, row 3, risk: was 9, is 3.");
    }

    @Test
    void newColumnIsReportedWithTheCellsThatUseIt() {
        assertThat(diff(
                        RISK,
                        RISK + input("age"),
                        "<outputEntry>",
                        entry("") + "<outputEntry>",
                        entry("9") + entry(""),
                        entry("9") + entry("18")))
                .containsExactly(
                        "CHANGES The condition “age” of “Quota” is new. [type: number, text: age]",
                        "CHANGES “Quota”, row 3, age: was -, is 18.");
    }

    @Test
    void hitPolicyAndRequirementsChangeOutcomes() {
        assertThat(diff(
                        "FIRST",
                        "COLLECT",
                        "<decisionTable",
                        "<informationRequirement><requiredInput href='#firm'/></informationRequirement><decisionTable"))
                .containsExactly(
                        "CHANGES The decision “Quota” now depends on “Firm”.",
                        "CHANGES The decision “Quota”, hit policy: was “FIRST”, is “COLLECT”.");
    }

    @Test
    void rowThatLosesItsOnlyResultIsReported() {
        assertThat(diff("<outputEntry><text>50</text></outputEntry>", ""))
                .containsExactly("CHANGES Row 3 of “Quota”, cells that do not fit the columns (outputEntry): added.");
    }

    @Test
    void anEmptyTestIsADash() {
        assertThat(diff(entry("-"), "<inputEntry id='new'><text/></inputEntry>"))
                .isEmpty();
    }
}
