package org.chancery.features.registers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.features.registers.RegisterFixture.COLLEAGUE;
import static org.chancery.features.registers.RegisterFixture.REGISTRAR;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.chancery.engine.PermitFixture;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.bundle.FieldValidator;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.fixtures.TestActors;
import org.chancery.engine.fixtures.TestEngines;
import org.chancery.features.registers.engine.RegisterReader;
import org.chancery.processes.ShippedPacks;
import org.chancery.processes.StandardFieldChecks;
import org.chancery.processes.scenario.PackScenarioRunner;
import org.chancery.rules.LegalClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the shipped packs that keep registers. */
class RegisterPacksTest {

    private static final Clock CLOCK = Clock.fixed(Instant.parse("2026-11-23T01:00:00Z"), ZoneOffset.UTC);
    private static final LegalClock LEGAL = LegalClock.china();
    private static final List<ServiceBundle> BUNDLES = ShippedPacks.bundlesFor("registers", LEGAL);
    private static final Map<String, FieldValidator> CHECKS = StandardFieldChecks.all(CLOCK, LEGAL);

    private static final String OWNER_ID = "650102199003074516";
    private static final String OTHER_ID = "430102198809120125";

    @ParameterizedTest
    @ValueSource(strings = {"chain-governance", "land-register", "policy-publication", "staff-training"})
    void scenariosPassWithAWitnessAndReachEveryStepAndRule(String name) {
        PackScenarioRunner.assertCovered(ShippedPacks.files(name));
    }

    @Test
    void everyRegisterOfTitlesHasTheTwoPersonRule() {
        assertThat(ShippedPacks.files("land-register")
                        .filterBySuffix(RegisterDeclaration.SUFFIX)
                        .values())
                .map(RegisterReader::parse)
                .filteredOn(register -> !register.twoPersonRule())
                .extracting(RegisterDeclaration::name)
                .containsExactly("land-archive");
    }

    /** Scenarios see every variable, so they cannot show what the case page reveals. */
    @Test
    void enquirerSeesOnlyWhatTheyAreEntitledTo() {
        try (Engine engine = TestEngines.startInMemory(CLOCK, BUNDLES, CHECKS)) {
            String registration = start(
                    engine,
                    PermitFixture.newApplicant(),
                    "land-registration",
                    OWNER_ID,
                    Map.of(
                            "applicantName",
                            "马示例",
                            "location",
                            "示范路88号",
                            "area",
                            120,
                            "landUse",
                            "residential",
                            "termEnds",
                            "2090-06-30",
                            "ownership",
                            "sole",
                            "rightType",
                            "construction"));
            complete(engine, REGISTRAR, registration, Map.of("examination", "accept"));
            complete(engine, COLLEAGUE, registration, Map.of("approval", "approve"));

            assertThat(enquire(engine, "authority")).contains("示范路88号", "马示例").doesNotContain(OWNER_ID);
            assertThat(enquire(engine, "interest")).contains("示范路88号").doesNotContain("马示例", OWNER_ID);
            assertThat(enquire(engine, "none")).doesNotContain("示范路88号", "马示例", OWNER_ID);
        }
    }

    /** Returns the values that the enquirer sees once a clerk has checked this evidence. */
    private static List<String> enquire(Engine engine, String evidence) {
        Actor enquirer = PermitFixture.newApplicant();
        String number =
                start(engine, enquirer, "land-enquiry", OTHER_ID, Map.of("applicantName", "刘示例", "purpose", "查询"));
        complete(engine, REGISTRAR, number, Map.of("examination", "accept", "evidence", evidence, "purposeFits", true));
        return engine.cases().view(enquirer, number).fields().stream()
                .flatMap(field -> field.value().stream())
                .toList();
    }

    private static String start(
            Engine engine, Actor applicant, String service, String identity, Map<String, Object> more) {
        Map<String, Object> form = new HashMap<>(more);
        form.put("applicantId", identity);
        TestActors.verify(engine, applicant, (String) more.get("applicantName"), identity);
        form.put("unitNumber", "650102001001GB00001W00000000");
        return engine.cases().start(applicant, service, form, UUID.randomUUID().toString());
    }

    private static void complete(Engine engine, Actor clerk, String number, Map<String, Object> values) {
        engine.tasks()
                .complete(clerk, engine.tasks().inbox(clerk, number).getFirst().id(), values);
    }
}
