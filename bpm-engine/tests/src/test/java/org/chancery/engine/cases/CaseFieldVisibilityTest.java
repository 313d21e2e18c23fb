package org.chancery.engine.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.AUDITOR;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;
import static org.chancery.engine.fixtures.TestActors.TAX_ZHAO;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.EachDatabase;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.EngineException.NotFound;
import org.chancery.engine.api.cases.CaseService.Field;
import org.chancery.engine.fixtures.SharedEngine;
import org.junit.jupiter.api.Test;

/** Tests that users see only the non-personal fields that their role in the case requires. */
@EachDatabase
class CaseFieldVisibilityTest {

    @Test
    void departmentsKnowTheApplicationTheirOwnFormsAndWhatTheOthersDecided() {
        try (SharedEngine fixture = SharedEngine.borrow()) {
            String number = fixture.cases().start(FOUNDER, "licence", LicenceModels.application(), "sight");
            complete(fixture, AMR_LI, Map.of("verdict", "grant", "score", 7));
            assertThat(visibleFields(fixture, TAX_ZHAO, number))
                    .contains("company", "capital", "verdict")
                    .doesNotContain("score");

            complete(fixture, TAX_ZHAO, Map.of("quota", 25));
            assertThat(visibleFields(fixture, TAX_ZHAO, number))
                    .contains("quota")
                    .doesNotContain("score");
            assertThat(visibleFields(fixture, AMR_LI, number))
                    .contains("company", "capital", "verdict", "score")
                    .doesNotContain("quota");
            for (Actor all : List.of(FOUNDER, AUDITOR)) {
                assertThat(visibleFields(fixture, all, number))
                        .contains("company", "capital", "verdict", "score", "quota");
            }
        }
    }

    @Test
    void membershipOfAnotherOrganisationsGroupShowsNoCases() {
        try (SharedEngine fixture = SharedEngine.borrow()) {
            String number = fixture.cases().start(FOUNDER, "licence", LicenceModels.application(), "lent");
            Actor lent = new Actor("p-lent", "tax", Set.of(Role.CLERK), Set.of("amr"));
            assertThat(fixture.cases().list(lent, "", 0, 10)).isEmpty();
            assertThatThrownBy(() -> fixture.cases().view(lent, number)).isInstanceOf(NotFound.class);
            assertThatThrownBy(() -> fixture.cases().auditTrail(lent, number)).isInstanceOf(NotFound.class);
            assertThatThrownBy(() -> fixture.cases().receipt(lent, number, 0)).isInstanceOf(NotFound.class);

            complete(fixture, AMR_LI, Map.of("verdict", "grant", "score", 7));
            complete(fixture, TAX_ZHAO, Map.of("quota", 25));
            Actor both = new Actor("p-both", "amr", Set.of(Role.CLERK), Set.of("amr", "tax"));
            assertThat(visibleFields(fixture, both, number))
                    .as("forms of the department they act for, not of the other")
                    .contains("score")
                    .doesNotContain("quota");
        }
    }

    @Test
    void longRecordIsReadAgainAndOnlyTheLatestAreKept() {
        ParsedLeafCache<String> recent = new ParsedLeafCache<>();
        recent.put(1, "short", ParsedLeafCache.MAX_LENGTH);
        recent.put(2, "long", ParsedLeafCache.MAX_LENGTH + 1);
        assertThat(recent.find(1)).contains("short");
        assertThat(recent.find(2)).isEmpty();
        for (int leaf = 10; leaf < 10 + ParsedLeafCache.MAX_ENTRIES; leaf++) {
            recent.put(leaf, "next", 1);
        }
        assertThat(recent.find(1)).isEmpty();
    }

    private static void complete(SharedEngine fixture, Actor clerk, Map<String, Object> values) {
        fixture.tasks().complete(clerk, fixture.tasks().inbox(clerk).get(0).id(), values);
    }

    private static List<String> visibleFields(SharedEngine fixture, Actor actor, String number) {
        return fixture.cases().view(actor, number).fields().stream()
                .map(Field::name)
                .toList();
    }
}
