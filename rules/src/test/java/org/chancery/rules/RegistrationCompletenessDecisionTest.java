package org.chancery.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegistrationCompletenessDecisionTest {

    private static final List<String> FACTS =
            List.of("representativeEligible", "identitiesConfirmed", "nameFree", "addressKnown", "preLicenceMissing");

    private static final Set<String> BAD_WHEN_TRUE = Set.of("preLicenceMissing");

    private final DecisionTableFixture table = new DecisionTableFixture("est-completeness.dmn", "est-completeness");

    private static Map<String, Object> validFacts(int rounds) {
        Map<String, Object> facts = new HashMap<>();
        FACTS.forEach(fact -> facts.put(fact, !BAD_WHEN_TRUE.contains(fact)));
        facts.put("supplementRounds", rounds);
        return facts;
    }

    @ParameterizedTest(name = "{0} wrong, {1} supplements: {2} {3}")
    @CsvSource({
        "representativeEligible, 0, refuse, REPRESENTATIVE, representative-ineligible",
        "identitiesConfirmed, 0, supplement, IDENTITY, identity-first",
        "identitiesConfirmed, 1, refuse, IDENTITY, identity-again",
        "nameFree, 0, supplement, NAME_TAKEN, name-taken-first",
        "nameFree, 1, refuse, NAME_TAKEN, name-taken-again",
        "addressKnown, 0, supplement, ADDRESS_UNKNOWN, address-unknown-first",
        "addressKnown, 1, refuse, ADDRESS_UNKNOWN, address-unknown-again",
        "preLicenceMissing, 0, supplement, LICENCE_MISSING, licence-missing-first",
        "preLicenceMissing, 1, refuse, LICENCE_MISSING, licence-missing-again"
    })
    void oneDefectGivesItsOwnRow(String fact, int rounds, String outcome, String reason, String row) {
        Map<String, Object> facts = validFacts(rounds);
        facts.put(fact, BAD_WHEN_TRUE.contains(fact));
        Map<String, Object> result = table.evaluate(facts).getFirst();
        assertThat(result).containsEntry("outcome", outcome).containsEntry("reason", reason);
        assertThat((String) result.get("ground")).contains("市场主体登记管理条例", "条");
        assertThat(table.matchedRules()).containsExactly(row);
    }

    @Test
    void nothingWrongIsAcceptedBeforeAndAfterASupplement() {
        for (int rounds = 0; rounds < 2; rounds++) {
            assertThat(table.evaluate(validFacts(rounds)).getFirst()).containsEntry("outcome", "accept");
            assertThat(table.matchedRules()).containsExactly("complete");
        }
    }

    /** Each of the 2^5 · 2 combinations has exactly one result, which matches the reference implementation. */
    @Test
    void everyCombinationMatchesTheReferenceRules() {
        Set<String> rows = new HashSet<>();
        for (int bits = 0; bits < 1 << FACTS.size(); bits++) {
            for (int rounds = 0; rounds < 2; rounds++) {
                Map<String, Object> facts = new HashMap<>();
                for (int i = 0; i < FACTS.size(); i++) {
                    facts.put(FACTS.get(i), (bits >> i & 1) == 1);
                }
                facts.put("supplementRounds", rounds);
                List<Map<String, Object>> results = table.evaluate(facts);
                assertThat(results).as("%s", facts).hasSize(1);
                assertThat(results.getFirst().get("outcome")).as("%s", facts).isEqualTo(expectedOutcome(facts, rounds));
                rows.addAll(table.matchedRules());
            }
        }
        assertThat(rows).as("every row is reachable").hasSize(10);
    }

    private static String expectedOutcome(Map<String, Object> facts, int rounds) {
        if (!isTrue(facts, "representativeEligible")) {
            return "refuse";
        }
        boolean defect = facts.entrySet().stream()
                .filter(fact -> fact.getValue() instanceof Boolean)
                .anyMatch(fact -> (boolean) fact.getValue() == BAD_WHEN_TRUE.contains(fact.getKey()));
        if (!defect) {
            return "accept";
        }
        return rounds == 0 ? "supplement" : "refuse";
    }

    private static boolean isTrue(Map<String, Object> facts, String fact) {
        return (boolean) facts.get(fact);
    }

    /** An application with an unknown fact is never accepted. */
    @Test
    void missingFactIsNeverAccepted() {
        for (String fact : FACTS) {
            Map<String, Object> facts = validFacts(0);
            facts.put(fact, null);
            assertThat(table.evaluate(facts)).as(fact).noneMatch(result -> "accept".equals(result.get("outcome")));
        }
    }
}
