package org.chancery.engine.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;
import static org.chancery.engine.fixtures.TestActors.TAX_ZHAO;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.cases.LicenceBundles;
import org.chancery.engine.fixtures.SharedEngine;
import org.chancery.engine.fixtures.TestActors;
import org.chancery.engine.fixtures.ValidatingMember;
import org.chancery.engine.gate.ForgedRecord;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.MemberSignature;
import org.chancery.ledger.Violation;
import org.chancery.ledger.Violation.Rule;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The organisation {@code police} leads and lies (I14). It has the group key and its own signing key, and starts from
 * records that an honest engine has made. After each lie, the member must still accept the honest record.
 */
class RecordValidatorTest {

    private static final String LIAR = "police";
    private static final Map<String, Set<String>> MEMBERS = Map.of(
            "portal", Set.of("public", "it"), "market", Set.of("amr"), "revenue", Set.of("tax"), LIAR, Set.of("psb"));
    private static final Map<String, Object> ASK_FOR_MORE =
            Map.of("verdict", "supplement", "score", 7, "reason", "Incomplete");

    private final SharedEngine engine = SharedEngine.borrow(LicenceBundles.withoutHandler(), LicenceBundles.checks());
    private ValidatingMember member;
    private String number;

    /** The registrar's decision to ask for more, which is not committed. */
    private ForgedRecord decision;

    @BeforeEach
    void openCase(@TempDir Path directory) {
        member = new ValidatingMember(engine.ledger, directory, MEMBERS);
        number = engine.submit("first");
        member.follow();
        decision = intercept(() -> complete(AMR_LI, ASK_FOR_MORE));
    }

    @AfterEach
    void close() {
        try (engine) {
            member.close();
        }
    }

    private void complete(Actor actor, Map<String, Object> values) {
        engine.tasks().complete(actor, engine.task(actor, number), values);
    }

    private ForgedRecord intercept(Runnable command) {
        return ForgedRecord.of(engine.ledger.cipher(), engine.ledger.intercept(command));
    }

    private ForgedRecord signedByMarket(ForgedRecord record) {
        return record.signed(ValidatingMember.LOG, "market", member.keyOf("market"));
    }

    private void assertRejected(LedgerEntry lie, Rule rule, String detail) {
        assertThat(member.validate(lie)).hasValueSatisfying(violation -> {
            assertThat(violation.detail()).contains(detail);
            assertThat(violation.rule()).isEqualTo(rule);
        });
    }

    /** Lets the honest engine go on, so that a lie that has left a trace in the validator fails the test. */
    private void assertCaseStillCompletes() {
        if (engine.cases().view(FOUNDER, number).tokens().contains("supplement")) {
            complete(FOUNDER, Map.of("plans", "More"));
        }
        complete(AMR_LI, Map.of("verdict", "grant"));
        complete(TAX_ZHAO, Map.of("quota", 3));
        member.follow();
    }

    @Test
    void decisionNeedsItsOwnOrganisationsSignature() {
        assertRejected(decision.entry(), Rule.SIGNATURE, "not signed");
        assertRejected(member.sign(decision, LIAR), Rule.AUTHORITY, "police has signed for the department amr");
        assertRejected(
                decision.signedEntry(ValidatingMember.LOG, "market", member.keyOf(LIAR)),
                Rule.SIGNATURE,
                "no member's key");
        assertRejected(member.sign(decision, "outsider"), Rule.SIGNATURE, "no member's key");
        assertRejected(
                decision.signedEntry("another/log", "market", member.keyOf("market")),
                Rule.SIGNATURE,
                "no member's key");

        assertThat(member.validate(member.sign(decision, "market"))).isEmpty();
    }

    @Test
    void signedDecisionCannotBeAltered() {
        ForgedRecord signed = signedByMarket(decision);

        for (ForgedRecord altered : List.of(
                signed.replace("\"verdict\":\"supplement\"", "\"verdict\":\"grant\""),
                signed.replace("\"form\":\"", "\"form\":\"x"),
                signed.replace("\"version\":1", "\"version\":2"),
                signed.replace(".*\"entered\".*\n", ""),
                signed.withEvent("{\"facts\":{\"status\":\"GRANTED\"},\"type\":\"status\"}"),
                signed.replaceInLeaf("\"time\":\"\\d{4}", "\"time\":\"2001"),
                signed.withColumn("ACT_RU_VARIABLE", "TEXT_", _ -> "grant"))) {
            assertRejected(altered.entry(), Rule.SIGNATURE, "market has signed something else");
        }
        assertThat(member.validate(signed.entry())).isEmpty();
    }

    @Test
    void signedDecisionCannotBeReplayedOrMoved() {
        ForgedRecord signed = signedByMarket(decision);
        number = engine.submit("second");
        member.follow();
        ForgedRecord other = intercept(() -> complete(AMR_LI, ASK_FOR_MORE));

        assertRejected(
                other.withSignature(signed.opened().signature().orElseThrow().jws())
                        .entry(),
                Rule.SIGNATURE,
                "something else");
        assertThat(member.validate(signed.entry())).isEmpty();
        assertRejected(signed.withId(UUID.randomUUID()).entry(), Rule.SIGNATURE, "something else");
    }

    @Test
    void neitherTheEngineNorAnotherDepartmentCompletesATask() {
        ForgedRecord anonymous = decision.replace("\"actor\":\\{[^}]*},", "");

        assertRejected(anonymous.entry(), Rule.SIGNATURE, "not signed");
        assertRejected(anonymous.withPerson(Optional.empty()).entry(), Rule.EVENTS, "nobody");
        assertRejected(
                member.sign(decision.replace("\"org\":\"amr\"", "\"org\":\"psb\""), LIAR),
                Rule.EVENTS,
                "other-department");
        assertCaseStillCompletes();
    }

    @Test
    void onlyThePortalActsForCitizens() {
        ForgedRecord application = intercept(() -> engine.submit("second"));
        complete(AMR_LI, ASK_FOR_MORE);
        member.follow();
        ForgedRecord answer = intercept(() -> complete(FOUNDER, Map.of("plans", "None")));
        ForgedRecord withdrawal = intercept(() -> engine.cases().withdraw(FOUNDER, number));

        for (ForgedRecord record : List.of(application, answer, withdrawal)) {
            assertRejected(member.sign(record, LIAR), Rule.AUTHORITY, "department public");
            assertRejected(
                    member.sign(record.replace("\"org\":\"public\"", "\"org\":\"psb\""), LIAR),
                    Rule.AUTHORITY,
                    "applicant or a party");
        }
        assertCaseStillCompletes();
    }

    @Test
    void ownerOfATaskCannotLeaveTheModel() {
        assertRejected(
                member.sign(
                        decision.replace("\\[\"more\"]", "[\"granted\"]")
                                .replace("\"element\":\"supplement\"", "\"element\":\"tax\""),
                        "market"),
                Rule.EVENTS,
                "wrong-flow");
        assertRejected(
                member.sign(decision.replace("\"element\":\"supplement\"", "\"element\":\"done\""), "market"),
                Rule.EVENTS,
                "done");
        assertRejected(
                member.sign(decision.replace(".*\"element\":\"supplement\".*\n", ""), "market"),
                Rule.EVENTS,
                "not-continued");
        assertRejected(
                member.sign(decision.replace("\"model\":\"", "\"model\":\"x"), "market"),
                Rule.EVENTS,
                "model-not-deployed");
        assertCaseStillCompletes();
    }

    @Test
    void decisionCannotBeHiddenFromItsSigner() {
        assertRejected(
                member.sign(decision.replace("\"form\":\"[^\"]*\",", ""), "market"), Rule.EVENTS, "without saying so");
        assertCaseStillCompletes();
    }

    @Test
    void rowsMustHoldTheCommittedValues() {
        assertRejected(
                member.sign(decision.withColumn("ACT_HI_DETAIL", "TEXT_", _ -> "8"), "market"), Rule.VALUES, "score");
        assertRejected(
                member.sign(decision.withColumn("CH_FIELD", "COMMITMENT_", _ -> "other"), "market"),
                Rule.VALUES,
                "reason");
    }

    @Test
    void partsOfARecordMustBelongTogether() {
        LedgerEntry honest = member.sign(decision, "market");
        byte[] noise = "noise".getBytes(StandardCharsets.UTF_8);
        RowImage salt = intercept(() -> engine.submit("second"))
                .opened()
                .images("CH_CASE_SALT")
                .findFirst()
                .orElseThrow();

        assertRejected(new LedgerEntry(honest.id(), noise, new byte[0]), Rule.FORMAT, "cannot be read");
        assertRejected(new LedgerEntry(honest.id(), honest.publicPart(), noise), Rule.FORMAT, "cannot be read");
        assertRejected(new LedgerEntry(honest.id(), honest.publicPart(), new byte[0]), Rule.FORMAT, "opening");
        assertRejected(
                new LedgerEntry(
                        honest.id(), honest.publicPart(), decision.entry().privatePart()),
                Rule.FORMAT,
                "another opening");
        assertRejected(
                new LedgerEntry(
                        honest.id(),
                        honest.publicPart(),
                        ForgedRecord.of(engine.ledger.cipher(), honest).entry().privatePart()),
                Rule.FORMAT,
                "stated hash");
        assertRejected(member.sign(decision.replaceInLeaf("\"v\":4", "\"v\":5"), "market"), Rule.FORMAT, "version");
        assertRejected(member.sign(decision.replaceInLeaf("business", "genesis"), "market"), Rule.FORMAT, "kind");
        assertRejected(
                member.sign(decision.replace("\"case\":\"", "\"case\":\"x"), "market"), Rule.FORMAT, "different cases");
        assertRejected(
                member.sign(decision.withPerson(Optional.of("p-wang")), "market"), Rule.FORMAT, "different users");
        assertRejected(
                member.sign(decision.withRow(salt).withColumn("CH_CASE_SALT", "NUMBER_", _ -> number), "market"),
                Rule.FORMAT,
                "salt");
        assertRejected(
                member.sign(
                        decision.replaceInLeaf("\"published\":\\[]", "\"published\":[{\"type\":\"status\"}]"),
                        "market"),
                Rule.EVENTS,
                "unreadable");
        assertCaseStillCompletes();
    }

    @Test
    void noOrganisationChangesModelsOrMovesACaseAlone() {
        Actor analyst = TestActors.person("p-rogue", "psb", Actor.Role.ANALYST);
        ForgedRecord deployment = intercept(() -> engine.models()
                .deploy(analyst, "own", LicenceBundles.withoutPublicFacts().resources()));
        ForgedRecord own = decision.replace("\"org\":\"amr\"", "\"org\":\"psb\"");
        RowImage model = ForgedRecord.of(engine.ledger.cipher(), entryOfFirstDeployment())
                .opened()
                .images("ACT_GE_BYTEARRAY")
                .findFirst()
                .orElseThrow();
        RowImage edit = new RowImage(
                model.table(),
                RowImage.Change.UPDATE,
                model.key(),
                new int[] {model.table().indexOf("BYTES_")},
                new Object[] {new byte[1]});

        assertRejected(member.sign(deployment, LIAR), Rule.SHARED_CHANGE, "deployed");
        assertRejected(
                member.sign(deployment.replace("\"deployed\"", "\"changed\""), LIAR),
                Rule.SHARED_CHANGE,
                "deployed model");
        assertRejected(member.sign(own.withRow(edit), LIAR), Rule.SHARED_CHANGE, "deployed model");
        assertRejected(
                member.sign(own.withEvent("{\"role\":\"ADMINISTRATOR\",\"type\":\"modified\"}"), LIAR),
                Rule.SHARED_CHANGE,
                "modified");
        assertRejected(
                member.sign(own.withEvent("{\"shard\":true,\"type\":\"ledger-added\"}"), LIAR),
                Rule.SHARED_CHANGE,
                "ledger-added");
    }

    private LedgerEntry entryOfFirstDeployment() {
        return engine.ledger.leaves(0, engine.ledger.head().size()).stream()
                .filter(leaf ->
                        JsonCodec.parseRecord(leaf).path("kind").asString("").equals("deployment"))
                .map(leaf -> new LedgerEntry(leaf.id(), leaf.publicPart(), leaf.privatePart()))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void precheckFindsAForeignSignerAndChangesNothing() {
        assertThat(member.precheck(member.sign(decision, LIAR)))
                .map(Violation::rule)
                .contains(Rule.AUTHORITY);
        assertThat(member.precheck(member.sign(decision, "market"))).isEmpty();
        assertCaseStillCompletes();
    }

    @Test
    void restartedMemberResumesFromItsSavedState() {
        complete(AMR_LI, ASK_FOR_MORE);
        member.follow();

        assertThat(member.restart()).isEqualTo(engine.ledger.head().size());
        assertRejected(
                member.sign(decision.withId(UUID.randomUUID()).replace(".*\"(entered|variable)\".*\n", ""), "market"),
                Rule.EVENTS,
                "not-begun");
        assertCaseStillCompletes();
    }

    /** Returns a record of the case with no actor and only this event. */
    private LedgerEntry unsignedEvent(String json) {
        return decision.replace("\"actor\":\\{[^}]*},", "")
                .replace(".*\"type\":.*\n", "")
                .withPerson(Optional.empty())
                .withId(UUID.randomUUID())
                .withEvent(json)
                .entry();
    }

    @Test
    void onlyTheModelGivesACaseItsOutcome() {
        String granted = "{\"facts\":{\"status\":\"GRANTED\"},\"type\":\"status\"}";

        assertRejected(unsignedEvent(granted), Rule.EVENTS, "no step sets the status GRANTED");
        assertRejected(
                member.sign(decision.withEvent(granted), "market"), Rule.EVENTS, "no step sets the status GRANTED");
    }

    @Test
    void inventedMappingCannotOverwriteAnAnswer() {
        String mapped =
                "$0AAAAAAAAAAAAAAAAAAAAAA {\"facts\":{\"score\":9},\"mapping\":\"output\",\"type\":\"variable\"}\n";

        assertRejected(
                member.sign(decision.replace(".*\"type\":\"variable\"}\n", mapped), "market"),
                Rule.EVENTS,
                "no step sets the variables [score]");
    }

    @Test
    void eventOfTheWholeLogThatNamesACaseDoesNotSplitRestartedMembersFromOthers() {
        assertThat(member.validate(unsignedEvent("{\"type\":\"nodes-declined\"}")))
                .isEmpty();
        member.restart();

        assertThat(member.validate(member.sign(decision, "market"))).isEmpty();
    }

    @Test
    void honestLeaderNoticesWhatASignerHasSlippedIntoItsRecord() {
        String jws = signedByMarket(decision).opened().signature().orElseThrow().jws();

        assertThat(MemberSignature.parse(jws + "\",\"key\":\"x")).isEmpty();
        assertThat(member.precheck(member.sign(decision.replace("\\{\"actor\":\\{", "$0\"key\":\"x\","), "market")))
                .map(Violation::rule)
                .contains(Rule.FORMAT);
    }

    @Test
    void rowsThatWouldExhaustTheMemoryAreRefused() {
        String prefix = "x".repeat(1 << 20);
        RowImage task = decision.opened().images("ACT_RU_TASK").findFirst().orElseThrow();
        List<RowImage> rows = Stream.generate(
                        () -> RowImage.delete(task.table(), new Object[] {prefix + UUID.randomUUID()}))
                .limit(40)
                .toList();

        assertRejected(member.sign(decision.withRows(rows), "market"), Rule.FORMAT, "cannot be read");
    }
}
