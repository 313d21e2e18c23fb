package org.chancery.processes.registration;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.console.RegistrationCaseFixture;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.fixtures.TestActors;
import org.chancery.engine.fixtures.TestEngines;
import org.chancery.processes.ShippedPacks;
import org.chancery.processes.StandardFieldChecks;
import org.chancery.rules.LegalClock;
import org.junit.jupiter.api.Test;

class BusinessRegistrationHistoryTest {

    private static final Clock CLOCK = Clock.fixed(Instant.parse("2026-11-23T01:00:00Z"), ZoneOffset.UTC);
    private static final Actor FOUNDER = new Actor("p-founder", "public", Set.of(Actor.Role.APPLICANT), Set.of());

    @Test
    void grantedCaseIsReproducedFromItsRecords() {
        LegalClock legal = LegalClock.china();
        try (Engine engine = TestEngines.startInMemory(
                CLOCK,
                List.of(ShippedPacks.demoBundle(ShippedPacks.BUSINESS_REGISTRATION, legal)),
                StandardFieldChecks.all(CLOCK, legal))) {
            TestActors.verify(
                    engine, FOUNDER, RegistrationCaseFixture.FOUNDER_NAME, RegistrationCaseFixture.FOUNDER_NUMBER);
            engine.cases().start(FOUNDER, "est", RegistrationCaseFixture.application("云杉有限公司"), "once");
            complete(engine, "amr", Map.of("registrarDecision", "grant"));
            complete(engine, "tax", RegistrationCaseFixture.APPROVALS.get("tax"));
            for (String department : List.of("seal", "hrss", "nhsa", "hpf", "bank")) {
                complete(engine, department, Map.of(department + "Outcome", "approve", department + "Number", "1"));
            }

            RegistrationHistoryAssertions.assertReproducible(engine);
            assertThat(RegistrationHistoryAssertions.listedFor(
                            engine, "\"promised\" value=\"1\"", "\"promised\" value=\"2\""))
                    .hasSize(1);
            assertThat(RegistrationHistoryAssertions.listedFor(engine, "staffExpected &lt; 1", "staffExpected &lt; 9"))
                    .as("a change that probes a withheld value")
                    .isEmpty();
        }
    }

    private static void complete(Engine engine, String department, Map<String, Object> values) {
        Actor clerk = new Actor("p-" + department, department, Set.of(Actor.Role.CLERK), Set.of(department));
        engine.tasks().complete(clerk, engine.tasks().inbox(clerk).getFirst().id(), values);
    }
}
