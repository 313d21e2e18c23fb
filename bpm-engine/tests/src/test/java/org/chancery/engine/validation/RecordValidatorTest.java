package org.chancery.engine.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;
import static org.chancery.engine.fixtures.TestActors.TAX_ZHAO;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.api.task.StandardActionService;
import org.chancery.engine.cases.LicenceBundles;
import org.chancery.engine.fixtures.SharedEngine;
import org.chancery.engine.fixtures.TestActors;
import org.chancery.engine.fixtures.ValidatingMember;
import org.chancery.engine.gate.ForgedRecord;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.rowimage.RowImage.Change;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.MemberSignature;
import org.chancery.ledger.MemberSignature.Role;
import org.chancery.ledger.Violation;
import org.chancery.ledger.Violation.Rule;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The organisation {@code police} owns the service, leads and lies (I14). It has the group key and its own signing key,
 * and starts from records that an honest engine has made. After each lie, the member must still accept the honest record.
 */
class RecordValidatorTest {

    private static final String LIAR = "police";
    private static final Map<String, Set<String>> MEMBERS = Map.of(
            "portal",
            Set.of("public", "it"),
            "market",
            Set.of("amr"),
            "revenue",
            Set.of("tax"),
            LIAR,
            Set.of("psb", "service:licence"));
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

    /** Validates as a sole organisation does, which compares no rows. Otherwise a lie's rows give it away before its events. */
    private void ignoreRows(Path directory) {
        member.close();
        member = new ValidatingMember(engine.ledger, directory, Map.of(LIAR, Set.of("public", "amr", "tax")));
    }

    private void complete(Actor actor, Map<String, Object> values) {
        engine.tasks().complete(actor, engine.task(actor, number), values);
    }

    private ForgedRecord intercept(Runnable command) {
        return ForgedRecord.of(engine.ledger.cipher(), engine.ledger.intercept(command));
    }

    /** Returns the record as the liar executes it, after the registrar's organisation has agreed to sign it. */
    private LedgerEntry signedByMarket(ForgedRecord record) {
        return member.sign(record, LIAR, Optional.of("market"));
    }

    private LedgerEntry signed(ForgedRecord record) {
        return member.sign(record, LIAR);
    }

    private ForgedRecord reopen(LedgerEntry entry) {
        return ForgedRecord.of(engine.ledger.cipher(), entry);
    }

    /** Returns the entry after the liar has renewed its own signature. */
    private LedgerEntry signedAgain(ForgedRecord record) {
        return member.addSignature(record, Role.EXECUTOR, LIAR).entry();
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
        ForgedRecord signed = reopen(signedByMarket(decision));
        assertRejected(decision.entry(), Rule.SIGNATURE, "not signed");
        assertRejected(member.sign(decision, LIAR), Rule.AUTHORITY, "police has signed for the department amr");
        assertRejected(member.sign(decision, LIAR, Optional.empty()), Rule.SIGNATURE, "not signed");
        assertRejected(
                signed.signed(Role.USER, ValidatingMember.LOG, "market", member.keyOf(LIAR))
                        .entry(),
                Rule.SIGNATURE,
                "no member's key");
        assertRejected(member.sign(decision, "outsider"), Rule.SIGNATURE, "no member's key");
        assertRejected(
                signed.signed(Role.USER, "another/log", "market", member.keyOf("market"))
                        .entry(),
                Rule.SIGNATURE,
                "no member's key");

        assertThat(member.validate(signed.entry())).isEmpty();
    }

    @Test
    void executorCannotPassItsRecordOffAsTheSigners() {
        ForgedRecord signed = reopen(signedByMarket(decision));

        assertRejected(
                signed.replace("\"_jws\":\"[^\"]*\",", "").entry(), Rule.SIGNATURE, "has executed it has not signed");
    }

    @Test
    void signedDecisionCannotBeAltered() {
        ForgedRecord signed = reopen(signedByMarket(decision));

        for (ForgedRecord altered : List.of(
                signed.replace("\"verdict\":\"supplement\"", "\"verdict\":\"grant\""),
                signed.replace("\"form\":\"", "\"form\":\"x"),
                signed.replace("\"version\":1", "\"version\":2"),
                signed.replace(".*\"entered\".*\n", ""),
                signed.withEvent("{\"facts\":{\"status\":\"GRANTED\"},\"type\":\"status\"}"),
                signed.replaceInLeaf("\"time\":\"\\d{4}", "\"time\":\"2001"),
                signed.withColumn("ACT_RU_VARIABLE", "TEXT_", _ -> "grant"))) {
            assertRejected(signedAgain(altered), Rule.SIGNATURE, "market has signed something else");
        }
        assertThat(member.validate(signed.entry())).isEmpty();
    }

    @Test
    void signedDecisionCannotBeReplayedOrMoved() {
        ForgedRecord signed = reopen(signedByMarket(decision));
        number = engine.submit("second");
        member.follow();
        ForgedRecord other = reopen(signedByMarket(intercept(() -> complete(AMR_LI, ASK_FOR_MORE))));

        assertRejected(
                other.withSignature(
                                Role.USER, signed.opened().signature(Role.USER).orElseThrow())
                        .entry(),
                Rule.SIGNATURE,
                "something else");
        assertThat(member.validate(signed.entry())).isEmpty();
        assertRejected(signedAgain(signed.withId(UUID.randomUUID())), Rule.SIGNATURE, "something else");
    }

    @Test
    void withheldRecordCannotUndoALaterOne() {
        LedgerEntry withheld = signedByMarket(decision);
        engine.tasks().claim(AMR_LI, engine.task(AMR_LI, number));
        member.follow();

        assertRejected(withheld, Rule.CONFLICT, "has changed since");
    }

    @Test
    void neitherTheEngineNorAnotherDepartmentCompletesATask() {
        ForgedRecord anonymous = decision.replace("\"actor\":\\{[^}]*},", "");

        assertRejected(member.sign(anonymous, LIAR), Rule.SIGNATURE, "not signed");
        assertRejected(
                member.sign(anonymous.withPerson(Optional.empty()), LIAR), Rule.ROWS, "someone else has done a task");
        assertRejected(
                member.sign(
                        anonymous
                                .withPerson(Optional.empty())
                                .withColumn("ACT_HI_TASKINST", "DELETE_REASON_", _ -> "other"),
                        LIAR),
                Rule.EVENTS,
                "nobody");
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
                    "its user belongs to another organisation");
        }
        assertCaseStillCompletes();
    }

    @Test
    void rowsOfTasksTokensAndTimersMustBeThoseOfTheEvents() {
        Map<ForgedRecord, String> lies = Map.of(
                decision.withImages(rows -> rows.filter(row -> !isInsert(row, "ACT_RU_TASK"))), "its tasks differ",
                decision.withColumn("ACT_RU_TASK", "TASK_DEF_KEY_", _ -> "tax"), "its tasks differ",
                decision.withColumn("ACT_RU_EXECUTION", "ACT_ID_", _ -> "tax"), "its tokens",
                decision.withRow(ForgedRecord.row(
                                Change.UPDATE, "CH_CASE", Map.of("NUMBER_", number, "STATUS_", "GRANTED"))),
                        "another status",
                decision.withRow(ForgedRecord.row(
                                Change.UPDATE, "CH_CASE", Map.of("NUMBER_", number, "APPLICANT_", "p-rogue"))),
                        "whose case it is",
                decision.withRow(timer("tax")), "a timer that its model does not have");

        lies.forEach((lie, detail) -> assertRejected(signedByMarket(lie), Rule.ROWS, detail));
        assertCaseStillCompletes();
    }

    private static boolean isInsert(RowImage row, String table) {
        return row.table().name().equals(table) && row.change() == Change.INSERT;
    }

    private RowImage timer(String element) {
        Object execution = decision.opened()
                .images("ACT_RU_TASK")
                .filter(row -> row.change() == Change.INSERT)
                .findFirst()
                .orElseThrow()
                .value("PROC_INST_ID_");
        return ForgedRecord.row(
                Change.INSERT,
                "ACT_RU_JOB",
                Map.of(
                        "ID_",
                        "planted",
                        "TYPE_",
                        "timer",
                        "HANDLER_TYPE_",
                        "timer-transition",
                        "HANDLER_CFG_",
                        element,
                        "PROCESS_INSTANCE_ID_",
                        execution,
                        "SUSPENSION_STATE_",
                        1,
                        "PRIORITY_",
                        0));
    }

    @Test
    void rowsOfVariablesAndFieldsMustBeThoseOfTheEvents() {
        RowImage field = intercept(() -> engine.submit("second"))
                .opened()
                .images("CH_FIELD")
                .findFirst()
                .orElseThrow();
        Map<ForgedRecord, String> lies = Map.of(
                decision.withColumn("ACT_RU_VARIABLE", "TEXT_", text -> text.equals("supplement") ? "grant" : text),
                        "value of verdict",
                decision.withColumn("ACT_RU_VARIABLE", "LONG_", _ -> 9L), "two values",
                decision.withColumn("ACT_HI_VARINST", "TEXT_", text -> text.equals("supplement") ? "grant" : text),
                        "two values",
                decision.withRow(ForgedRecord.row(
                                Change.UPDATE,
                                "CH_FIELD",
                                Map.of("CASE_NUMBER_", number, "FIELD_", field.key()[1], "COMMITMENT_", "other"))),
                        "personal field");

        lies.forEach((lie, detail) -> assertRejected(signedByMarket(lie), Rule.ROWS, detail));
        assertCaseStillCompletes();
    }

    @Test
    void ownerCannotReplaceAnotherOrganisationsAnswer() {
        complete(AMR_LI, ASK_FOR_MORE);
        member.follow();
        member.forgetState();
        assertRejected(
                unsignedEvent("{\"facts\":{\"verdict\":\"grant\"},\"type\":\"variable\"}"),
                Rule.AUTHORITY,
                "answer verdict");
        assertRejected(
                unsignedEvent("{\"facts\":{\"verdict\":\"grant\"},\"mapping\":\"\",\"type\":\"variable\"}"),
                Rule.AUTHORITY,
                "answer verdict");
        assertRejected(
                unsignedEvent(
                        "{\"element\":\"none\",\"facts\":{\"verdict\":\"grant\"},\"mapping\":\"input\",\"type\":\"variable\"}"),
                Rule.EVENTS,
                "input parameters");
    }

    @Test
    void rowsMustHoldTheLastValueThatTheEventsState() {
        String again = "$0AAAAAAAAAAAAAAAAAAAAAA {\"facts\":{\"verdict\":\"grant\"},\"type\":\"variable\"}\n";

        assertRejected(
                signedByMarket(decision.replace(".*\"type\":\"variable\"}\n", again)),
                Rule.ROWS,
                "the last value of verdict");
    }

    @Test
    void ownerCannotShowAnotherValueOnATaskOrInTheHistory() {
        ForgedRecord application = intercept(() -> engine.submit("second"));
        Object variable = decision.opened()
                .images("ACT_RU_VARIABLE")
                .findFirst()
                .orElseThrow()
                .key()[0];
        complete(AMR_LI, ASK_FOR_MORE);
        member.follow();

        assertRejected(
                member.sign(
                        application.withColumn("ACT_HI_DETAIL", "VAR_INST_ID_", _ -> variable),
                        LIAR,
                        Optional.of("portal")),
                Rule.ROWS,
                "two values");
        assertRejected(
                member.sign(
                        application.withColumn("ACT_RU_VARIABLE", "VAR_SCOPE_", _ -> "task"),
                        LIAR,
                        Optional.of("portal")),
                Rule.ROWS,
                "two scopes");
        assertRejected(
                member.sign(
                        application.withEvent("{\"for\":\"x\",\"type\":\"message-received\"}"),
                        LIAR,
                        Optional.of("portal")),
                Rule.ROWS,
                "who has applied");
    }

    @Test
    void eventCannotGiveTheCheckerAndTheRowsDifferentValues() {
        assertRejected(
                signedByMarket(decision.replace(
                        "\\{\"verdict\":\"supplement\"},\"set\"", "{\"score\":9,\"verdict\":\"supplement\"},\"set\"")),
                Rule.FORMAT,
                "two values of one name");
        assertRejected(
                signedByMarket(decision.withColumn("ACT_RU_VARIABLE", "TYPE_", _ -> "double")),
                Rule.ROWS,
                "unknown type");
    }

    @Test
    void historyNamesWhoeverHasCompletedTheTask() {
        assertRejected(
                signedByMarket(decision.withColumn("ACT_HI_TASKINST", "ASSIGNEE_", _ -> "p-wang")),
                Rule.ROWS,
                "someone else");
    }

    @Test
    void eventWithoutACaseGivesNoRight() {
        for (String type : List.of("completed", "passed", "reopened")) {
            assertRejected(unsignedEvent("{\"case\":\"\",\"type\":\"" + type + "\"}"), Rule.FORMAT, "has no case");
        }
    }

    @Test
    void ownerCannotPlantAValueThatHidesALaterAnswer() {
        String task = decision.opened()
                .transitions()
                .get(decision.opened().decisions().iterator().next())
                .text("instance");

        assertRejected(
                unsignedEvent(
                        "{\"facts\":{\"verdict\":\"grant\"},\"instance\":\"" + task + "\",\"type\":\"variable\"}"),
                Rule.AUTHORITY,
                "no form or step sets verdict");
    }

    @Test
    void memberOfAnotherTypeMeansTheSameToEveryRule(@TempDir Path directory) {
        ignoreRows(directory);
        complete(AMR_LI, ASK_FOR_MORE);
        member.follow();

        assertRejected(
                unsignedEvent("{\"facts\":{\"verdict\":\"grant\"},\"mapping\":1,\"type\":\"variable\"}"),
                Rule.EVENTS,
                "no step sets the variables [verdict]");
        assertRejected(unsignedEvent("{\"mapping\":null,\"type\":\"variable\"}"), Rule.FORMAT, "null");
        assertRejected(unsignedEvent("{\"model\":\"x\",\"type\":\"variable\"}"), Rule.FORMAT, "without its process");
    }

    @Test
    void ownerCannotWriteOrApproveInAnotherOrganisationsName() {
        String task = engine.task(AMR_LI, number);
        engine.tasks().claim(AMR_LI, task);
        StandardActionService actions = engine.service(StandardActionService.class);
        actions.askColleague(AMR_LI, task, TestActors.AMR_WANG, true, "Agreed?");
        member.follow();
        String request = actions.options(AMR_LI, task).requests().getFirst().id();
        Function<RowImage, LedgerEntry> write =
                row -> member.sign(eventOnly("{\"type\":\"changed\"}").withRow(row), LIAR);
        Map<String, Object> comment = Map.of(
                "CASE_NUMBER_",
                number,
                "ID_",
                "new",
                "CIPHERTEXT_",
                new byte[1],
                "BY_",
                AMR_LI.personId(),
                "ORG_",
                "amr",
                "AT_",
                1);
        Map<String, Object> altered = Map.of("CASE_NUMBER_", number, "ID_", request, "CIPHERTEXT_", new byte[1]);
        Map<String, Object> approval = Map.of("CASE_NUMBER_", number, "NUMBER_", 1, "STATE_", "APPROVED");

        assertRejected(
                write.apply(ForgedRecord.row(Change.INSERT, "CH_COMMENT", comment)), Rule.AUTHORITY, "the author");
        Map<String, Object> asOffice = new HashMap<>(comment);
        asOffice.put("BY_", member.scopeOf(LIAR).personId(UUID.randomUUID()));
        assertRejected(
                write.apply(ForgedRecord.row(Change.INSERT, "CH_COMMENT", asOffice)), Rule.AUTHORITY, "department");
        assertRejected(
                write.apply(ForgedRecord.row(Change.UPDATE, "CH_COMMENT", altered)), Rule.AUTHORITY, "the author");
        assertRejected(
                write.apply(ForgedRecord.row(Change.UPDATE, "CH_TASK_REQUEST", approval)), Rule.ROWS, "its requests");
    }

    @Test
    void ownerCannotChangeItsOwnAnswersAfterwardsEither(@TempDir Path directory) {
        member.close();
        member = new ValidatingMember(
                engine.ledger,
                directory,
                Map.of("portal", Set.of("public", "tax"), LIAR, Set.of("amr", "service:licence")));
        complete(AMR_LI, ASK_FOR_MORE);
        member.follow();
        assertRejected(
                unsignedEvent("{\"facts\":{\"score\":9},\"type\":\"variable\"}"),
                Rule.AUTHORITY,
                "no form or step sets score");
        assertCaseStillCompletes();
    }

    @Test
    void leaderCannotSpoilARecordAndBlameItsExecutor() {
        ForgedRecord honest = reopen(signedByMarket(decision));
        for (ForgedRecord spoilt : List.of(
                honest.replaceInLeaf("\"published\":\\[]", "\"published\":[{\"type\":\"x\"}]"),
                honest.replaceInLeaf("\"kind\":\"business\"", "\"kind\":\"technical\""))) {
            assertThat(member.precheck(spoilt.entry())).hasValueSatisfying(violation -> {
                assertThat(violation.rule()).isEqualTo(Rule.SIGNATURE);
                assertThat(violation.executor()).isEmpty();
            });
        }
    }

    @Test
    void caseCannotRunAnotherOrganisationsServiceUnderItsOwnName() {
        ForgedRecord application =
                intercept(() -> engine.submit("second")).withColumn("CH_CASE", "SERVICE_", _ -> "other");

        assertRejected(member.sign(application, "portal"), Rule.ROWS, "another service");
    }

    @Test
    void ownerOfATaskCannotLeaveTheModel(@TempDir Path directory) {
        ignoreRows(directory);

        assertRejected(
                signed(decision.replace("\\[\"more\"]", "[\"granted\"]")
                        .replace("\"element\":\"supplement\"", "\"element\":\"tax\"")),
                Rule.EVENTS,
                "wrong-flow");
        assertRejected(
                signed(decision.replace("\"element\":\"supplement\"", "\"element\":\"done\"")), Rule.EVENTS, "done");
        assertRejected(signed(decision.replace(".*\"element\":\"supplement\".*\n", "")), Rule.EVENTS, "not-continued");
        assertRejected(signed(decision.replace("\"model\":\"", "\"model\":\"x")), Rule.EVENTS, "model-not-deployed");
        assertCaseStillCompletes();
    }

    @Test
    void decisionCannotBeHiddenFromItsSigner(@TempDir Path directory) {
        ForgedRecord hidden = decision.replace("\"form\":\"[^\"]*\",", "");

        assertRejected(signedByMarket(hidden), Rule.AUTHORITY, "no form or step sets");
        ignoreRows(directory);
        assertRejected(signed(hidden), Rule.EVENTS, "without saying so");
        assertCaseStillCompletes();
    }

    @Test
    void rowsMustHoldTheCommittedValues() {
        assertRejected(signedByMarket(decision.withColumn("ACT_HI_DETAIL", "TEXT_", _ -> "8")), Rule.VALUES, "score");
        assertRejected(
                signedByMarket(decision.withColumn("CH_FIELD", "COMMITMENT_", _ -> "other")), Rule.VALUES, "reason");
    }

    @Test
    void partsOfARecordMustBelongTogether() {
        LedgerEntry honest = signedByMarket(decision);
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
        assertRejected(signedByMarket(decision.replaceInLeaf("\"v\":4", "\"v\":5")), Rule.FORMAT, "version");
        assertRejected(signedByMarket(decision.replaceInLeaf("business", "genesis")), Rule.FORMAT, "kind");
        assertRejected(signedByMarket(decision.replace("\"case\":\"", "\"case\":\"x")), Rule.FORMAT, "different cases");
        assertRejected(signedByMarket(decision.withPerson(Optional.of("p-wang"))), Rule.FORMAT, "different users");
        assertRejected(
                signedByMarket(decision.withRow(salt).withColumn("CH_CASE_SALT", "NUMBER_", _ -> number)),
                Rule.FORMAT,
                "salt");
        assertRejected(
                signedByMarket(decision.replaceInLeaf("\"published\":\\[]", "\"published\":[{\"type\":\"status\"}]")),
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
        RowImage model = reopen(entryOfFirstDeployment())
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

        assertRejected(member.sign(deployment, LIAR), Rule.APPROVAL, "approve release own ");
        assertRejected(
                member.sign(
                        deployment
                                .replace("\"deployed\"", "\"changed\"")
                                .replace("\"(model|process)\":\"[^\"]*\",", ""),
                        LIAR),
                Rule.APPROVAL,
                "approve release own ");
        assertRejected(member.sign(own.withRow(edit), LIAR), Rule.SHARED_CHANGE, "what a release has deployed");
        assertRejected(
                member.sign(own.withEvent("{\"role\":\"ADMINISTRATOR\",\"type\":\"modified\"}"), LIAR),
                Rule.APPROVAL,
                "approve repair " + own.opened().header().path("case").asString(""));
        assertRejected(
                member.sign(own.withEvent("{\"shard\":true,\"type\":\"ledger-added\"}"), LIAR),
                Rule.SHARED_CHANGE,
                "shard");
    }

    @Test
    void approvedReleaseDeploysOnlyItsOwnFiles() {
        Actor analyst = TestActors.person("p-rogue", "psb", Actor.Role.ANALYST);
        ForgedRecord release = intercept(() -> engine.models()
                .deploy(analyst, "licence", LicenceBundles.withoutPublicFacts().resources()));
        member.approve(member.validate(member.sign(release, LIAR)).orElseThrow().detail());

        assertRejected(
                member.sign(release.withColumn("ACT_GE_BYTEARRAY", "BYTES_", _ -> new byte[1]), LIAR),
                Rule.APPROVAL,
                "approve release");
        assertRejected(
                member.sign(release.withColumn("ACT_RE_PROCDEF", "KEY_", _ -> "land"), LIAR),
                Rule.ROWS,
                "does not belong to the release");
        assertRejected(
                member.sign(
                        release.replace("\"process\":\"licence\"", "\"process\":\"land\"")
                                .withColumn("ACT_RE_PROCDEF", "KEY_", _ -> "land"),
                        LIAR),
                Rule.ROWS,
                "ACT_RE_PROCDEF does not belong to the release");
        assertRejected(member.sign(release, "market", Optional.of(LIAR)), Rule.AUTHORITY, "owns the service");

        assertThat(member.validate(member.sign(release, LIAR))).isEmpty();
    }

    @Test
    void organisationCannotDateItsCasesAheadOrBehind() {
        member.limitSkew(Duration.ofMinutes(15));
        assertThat(member.validate(signedByMarket(decision)))
                .as("two organisations agree on its time")
                .isEmpty();

        for (String year : List.of("2001", "2099")) {
            ForgedRecord redated = eventOnly("{\"type\":\"clock-escalated\"}")
                    .replaceInLeaf("\"time\":\"\\d{4}", "\"time\":\"" + year);
            assertRejected(member.sign(redated, LIAR), Rule.TIME, "the organisations agree on");
            assertRejected(
                    unsignedEvent("{\"at\":\"" + year + "-01-01T00:00:00Z\",\"type\":\"clock-escalated\"}"),
                    Rule.TIME,
                    "the organisations agree on");
        }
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
        assertThat(member.precheck(signedByMarket(decision))).isEmpty();
        assertCaseStillCompletes();
    }

    @Test
    void restartedMemberResumesFromItsSavedState() {
        complete(AMR_LI, ASK_FOR_MORE);
        member.follow();

        assertThat(member.restart()).isEqualTo(engine.ledger.head().size());
        assertRejected(
                signedByMarket(decision.withId(UUID.randomUUID()).replace(".*\"(entered|variable)\".*\n", "")),
                Rule.ROWS,
                "exists");
        assertRejected(unsignedEvent("{\"element\":\"tax\",\"type\":\"passed\"}"), Rule.EVENTS, "tax");
        assertCaseStillCompletes();
    }

    /** Returns a record of the case with no actor and only this event. */
    private LedgerEntry unsignedEvent(String json) {
        return member.sign(eventOnly(json), LIAR);
    }

    private ForgedRecord eventOnly(String json) {
        return decision.replace("\"actor\":\\{[^}]*},", "")
                .replace(".*\"type\":.*\n", "")
                .withPerson(Optional.empty())
                .withoutRows()
                .withId(UUID.randomUUID())
                .withEvent(json);
    }

    @Test
    void onlyTheModelGivesACaseItsOutcome(@TempDir Path directory) {
        ignoreRows(directory);

        String granted = "{\"facts\":{\"status\":\"GRANTED\"},\"type\":\"status\"}";

        assertRejected(unsignedEvent(granted), Rule.EVENTS, "no step sets the status GRANTED");
        assertRejected(signed(decision.withEvent(granted)), Rule.EVENTS, "no step sets the status GRANTED");
    }

    @Test
    void inventedMappingCannotOverwriteAnAnswer(@TempDir Path directory) {
        ignoreRows(directory);
        String mapped =
                "$0AAAAAAAAAAAAAAAAAAAAAA {\"facts\":{\"score\":9},\"mapping\":\"output\",\"type\":\"variable\"}\n";

        assertRejected(
                signed(decision.replace(".*\"type\":\"variable\"}\n", mapped)),
                Rule.EVENTS,
                "no step sets the variables [score]");
    }

    @Test
    void eventOfTheWholeLogThatNamesACaseDoesNotSplitRestartedMembersFromOthers() {
        assertThat(member.validate(unsignedEvent("{\"type\":\"nodes-declined\"}")))
                .isEmpty();
        member.restart();

        assertThat(member.validate(signedByMarket(decision))).isEmpty();
    }

    @Test
    void honestLeaderNoticesWhatASignerHasSlippedIntoItsRecord() {
        String jws = reopen(signedByMarket(decision))
                .opened()
                .signature(Role.USER)
                .orElseThrow()
                .jws();

        assertThat(MemberSignature.parse(jws + "\",\"key\":\"x")).isEmpty();
        assertThat(member.precheck(signedByMarket(decision.replace("\\{\"actor\":\\{", "$0\"key\":\"x\","))))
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

        assertRejected(signedByMarket(decision.withRows(rows)), Rule.FORMAT, "cannot be read");
    }
}
