package org.chancery.engine.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.RecordId;
import org.chancery.engine.api.account.IdentityBindingService;
import org.chancery.engine.api.account.OrganisationService;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.cases.LicenceBundles;
import org.chancery.engine.fixtures.SharedEngine;
import org.chancery.engine.fixtures.TestActors;
import org.chancery.engine.fixtures.ValidatingMember;
import org.chancery.engine.gate.ForgedRecord;
import org.chancery.engine.rowimage.GatedSchema;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.rowimage.RowImage.Change;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.Violation;
import org.chancery.ledger.Violation.Rule;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The organisation {@code police} leads, and writes rows that belong to others, or that would stop their databases (I14). */
class RowOwnershipTest {
    private static final String LIAR = "police";
    private static final Map<String, Set<String>> MEMBERS = Map.of(
            "portal",
            Set.of("public"),
            "market",
            Set.of("amr", "service:licence"),
            "revenue",
            Set.of("tax"),
            LIAR,
            Set.of("psb", "service:own"));
    private static final byte[] SECRET = {1};

    private final SharedEngine engine = SharedEngine.borrow(LicenceBundles.withoutHandler(), LicenceBundles.checks());
    private ValidatingMember member;
    private String number;
    private ForgedRecord application;
    /** A record of the liar's engine, without a case or rows. */
    private ForgedRecord blank;

    @BeforeEach
    void openCase(@TempDir Path directory) {
        member = new ValidatingMember(engine.ledger, directory, MEMBERS);
        engine.service(OrganisationService.class).enrol(List.of(AMR_LI));
        number = engine.submit("first");
        Leaf last = engine.ledger.leaf(engine.ledger.head().size() - 1);
        application = ForgedRecord.of(
                engine.ledger.cipher(), new LedgerEntry(last.id(), last.publicPart(), last.privatePart()));
        member.follow();
        blank = intercept(() -> engine.service(OrganisationService.class).enrol(List.of(TestActors.TAX_ZHAO)))
                .withoutRows();
    }

    @AfterEach
    void close() {
        try (engine) {
            member.close();
        }
    }

    private ForgedRecord intercept(Runnable command) {
        return ForgedRecord.of(engine.ledger.cipher(), engine.ledger.intercept(command));
    }

    private Optional<Violation> write(RowImage... rows) {
        return member.validate(member.sign(blank.withId(UUID.randomUUID()).withRows(List.of(rows)), LIAR));
    }

    private void assertRejected(Rule rule, String detail, RowImage... rows) {
        assertThat(write(rows)).hasValueSatisfying(violation -> {
            assertThat(violation.detail()).contains(detail);
            assertThat(violation.rule()).isEqualTo(rule);
            assertThat(violation.executor()).contains(LIAR);
        });
    }

    private static RowImage insert(String table, Map<String, ?> values) {
        return ForgedRecord.row(Change.INSERT, table, values);
    }

    private static RowImage update(String table, Map<String, ?> values) {
        return ForgedRecord.row(Change.UPDATE, table, values);
    }

    private static RowImage account(String person, String department, long sequence) {
        Map<String, Object> values = new HashMap<>(
                Map.of("PERSON_", person, "SEQUENCE_", sequence, "STATE_", "MANAGED", "CIPHERTEXT_", SECRET));
        values.put("ORG_", department);
        return insert("CH_ACCOUNT", values);
    }

    private static RowImage passkey(String person) {
        return insert(
                "CH_PASSKEY",
                Map.of(
                        "ID_",
                        "key of " + person,
                        "PERSON_",
                        person,
                        "CIPHERTEXT_",
                        SECRET,
                        "ADDED_AT_",
                        1,
                        "COUNT_",
                        0));
    }

    private Object keyOf(String table) {
        return application.opened().images(table).findFirst().orElseThrow().key()[0];
    }

    @Test
    void organisationCreatesAccountsOnlyInItsOwnDepartments() {
        assertRejected(Rule.AUTHORITY, "CH_ACCOUNT belongs to market", account("p-mole", "amr", 1));
        assertRejected(Rule.AUTHORITY, "CH_ACCOUNT belongs to portal", account("p-mole", "public", 1));
        assertRejected(Rule.AUTHORITY, "CH_ACCOUNT belongs to portal", account("p-mole", null, 1));

        assertRejected(
                Rule.AUTHORITY,
                "belongs to portal",
                account(member.scopeOf(LIAR).personId(UUID.randomUUID()), "", 1));
        assertThat(write(account("p-own", "psb", 1))).isEmpty();
        assertThat(write(passkey("p-own"))).isEmpty();
    }

    @Test
    void organisationCannotTakeOverAnotherOnesPeople() {
        assertRejected(Rule.AUTHORITY, "belongs to market", account(AMR_LI.personId(), "psb", 1));
        assertRejected(Rule.AUTHORITY, "belongs to portal", account(FOUNDER.personId(), "psb", 1));
        assertRejected(Rule.AUTHORITY, "CH_PASSKEY belongs to market", passkey(AMR_LI.personId()));
        assertRejected(Rule.AUTHORITY, "CH_PASSKEY belongs to portal", passkey(FOUNDER.personId()));
        assertRejected(
                Rule.AUTHORITY,
                "CH_STAFF belongs to market",
                update("CH_STAFF", Map.of("PERSON_ID_", AMR_LI.personId(), "ROLES_", "ADMINISTRATOR")));
        assertRejected(
                Rule.AUTHORITY,
                "CH_STAFF belongs to market",
                update("CH_STAFF", Map.of("PERSON_ID_", AMR_LI.personId(), "ORG_", "psb")));
    }

    @Test
    void organisationCannotTakeAnIdBeforeItsOwnerUsesIt() {
        UUID id = UUID.randomUUID();
        String citizen = member.scopeOf("portal").personId(id);
        String clerk = member.scopeOf("market").personId(id);

        assertRejected(Rule.AUTHORITY, "belongs to portal", account(citizen, "psb", 1));
        assertRejected(Rule.AUTHORITY, "belongs to market", account(clerk, "psb", 1));
        assertRejected(
                Rule.AUTHORITY,
                "belongs to portal",
                insert("CH_FEDERATED_ACCOUNT", Map.of("PERSON_", citizen, "ACCOUNT_", SECRET)));
        assertThat(write(account(member.scopeOf(LIAR).personId(id), "psb", 1))).isEmpty();
    }

    @Test
    void organisationVouchesOnlyForTheFilesThatItsOwnNodeHasRendered() {
        Map<String, Object> file =
                new HashMap<>(Map.of("HASH_", "x", "CASE_", number, "NAME_", "licence.pdf", "ISSUED_ON_", 1));
        file.putAll(Map.of("DEPARTMENT_", "amr", "CHECK_PATH_", "", "RECORD_", "x"));

        assertRejected(Rule.AUTHORITY, "belongs to portal", insert("CH_ISSUED_FILE", file));
        file.put("NODE_", "market");
        assertRejected(Rule.AUTHORITY, "belongs to market", insert("CH_ISSUED_FILE", file));
    }

    @Test
    void accountFromBeforeTheLedgerWasSharedBelongsToItsDepartment(@TempDir Path directory) {
        Actor administrator = TestActors.person("p-early", "amr", Actor.Role.ADMINISTRATOR);
        engine.service(IdentityBindingService.class)
                .recordProviderIdentity(administrator, UserAccount.Profile.unverified(Map.of("und", "Early")));
        member.close();
        member = new ValidatingMember(engine.ledger, directory, MEMBERS);
        ForgedRecord planted = blank.withRow(passkey(administrator.personId()));

        assertThat(member.validate(member.sign(planted, "portal")))
                .map(Violation::detail)
                .contains("a row of CH_PASSKEY belongs to market");
        assertThat(member.validate(member.sign(planted, "market"))).isEmpty();
    }

    private static RowImage signOut(String node) {
        Map<String, Object> values = new HashMap<>(Map.of("ID_", node, "NODE_", node, "AT_", 1, "TIMES_", 1));
        values.putAll(Map.of("AUTH_METHOD_", "PASSWORD", "OUTCOME_", "SIGNED_OUT", "NETWORK_", SECRET));
        values.putAll(Map.of("PERSON_", AMR_LI.personId(), "LOGIN_", "session"));
        return insert("CH_LOGIN", values);
    }

    @Test
    void organisationReportsLoginsOnlyInItsOwnNodesName() {
        assertRejected(Rule.AUTHORITY, "CH_LOGIN belongs to market", signOut("market"));
        assertRejected(Rule.AUTHORITY, "CH_LOGIN belongs to portal", signOut("unknown"));
        assertThat(write(signOut(LIAR))).isEmpty();
    }

    @Test
    void onlyItsOwnerChangesACase() {
        ForgedRecord claim = intercept(() -> engine.tasks().claim(AMR_LI, engine.task(AMR_LI, number)));

        assertThat(member.validate(member.sign(claim, LIAR, Optional.of("market"))))
                .map(Violation::detail)
                .contains("a case belongs to market");
        assertRejected(
                Rule.AUTHORITY,
                "CH_CASE belongs to market",
                update("CH_CASE", Map.of("NUMBER_", number, "TITLE_", "Other")));
        assertRejected(
                Rule.AUTHORITY,
                "ACT_RU_TASK belongs to market",
                update("ACT_RU_TASK", Map.of("ID_", keyOf("ACT_RU_TASK"), "ASSIGNEE_", "p-rogue")));
        assertRejected(
                Rule.AUTHORITY,
                "ACT_RU_VARIABLE belongs to market",
                ForgedRecord.row(Change.DELETE, "ACT_RU_VARIABLE", Map.of("ID_", keyOf("ACT_RU_VARIABLE"))));
        assertRejected(
                Rule.AUTHORITY,
                "CH_PARTY belongs to market",
                insert(
                        "CH_PARTY",
                        Map.of(
                                "CASE_NUMBER_",
                                number,
                                "PARTY_",
                                "buyer",
                                "REPLACEMENTS_",
                                0,
                                "PERSON_ID_",
                                "p-rogue")));
    }

    @Test
    void ownRowCannotReferToAnotherOrganisations() {
        assertRejected(
                Rule.AUTHORITY,
                "refers to belongs to market",
                insert(
                        "ACT_RU_INCIDENT",
                        Map.of(
                                "ID_",
                                "own",
                                "REV_",
                                1,
                                "INCIDENT_TIMESTAMP_",
                                Instant.EPOCH,
                                "INCIDENT_TYPE_",
                                "x",
                                "PROC_INST_ID_",
                                keyOf("ACT_RU_EXECUTION"))));
    }

    @Test
    void nobodyAloneChangesWhatAllShare() {
        assertRejected(
                Rule.APPROVAL,
                "approve entry chancery.calendar 2099 x",
                insert("CH_REGISTER", Map.of("REGISTER_", "chancery.calendar", "KEY_", "2099", "VALUE_", "x")));
        assertRejected(
                Rule.SHARED_CHANGE,
                "no organisation",
                insert("ACT_GE_PROPERTY", Map.of("NAME_", "x", "VALUE_", "x", "REV_", 1)));
    }

    @Test
    void everyTableOfChanceryHasAnOwner() {
        assertThat(InstalledSchema.INSTANCE.constraints().keySet())
                .filteredOn(table -> table.startsWith("CH_") && !GatedSchema.isMarkerTable(table))
                .isSubsetOf(InstalledSchema.INSTANCE.policies().byTable().keySet());
    }

    private static RowImage mapEntry(String map, String key, String value) {
        return insert("CH_REGISTER", Map.of("REGISTER_", map, "KEY_", key, "VALUE_", value));
    }

    @Test
    void organisationCannotLeaveRowsThatAnotherWouldActOn() {
        assertRejected(
                Rule.AUTHORITY,
                "CH_APPEAL belongs to portal",
                insert("CH_APPEAL", Map.of("APPEAL_", "own", "ORIGINAL_", number, "ATTEMPT_", 1)));
        assertRejected(
                Rule.ROWS,
                "second archive",
                insert("CH_ARCHIVE", Map.of("ID_", -1, "RECORDS_", 0, "MARKERS_FROM_", 0)));
        assertRejected(Rule.ROWS, "another hash", insert("CH_MODEL_TEXT", Map.of("HASH_", "x", "DEFLATED_", new byte[] {
            0x78, 1, 3, 0, 0, 0, 0, 1
        })));
        assertRejected(
                Rule.ROWS,
                "job without a case",
                insert(
                        "ACT_RU_JOB",
                        Map.of(
                                "ID_",
                                "x",
                                "TYPE_",
                                "message",
                                "HANDLER_TYPE_",
                                "event",
                                "PROCESS_DEF_KEY_",
                                "own",
                                "SUSPENSION_STATE_",
                                1,
                                "PRIORITY_",
                                0)));
        assertRejected(Rule.AUTHORITY, "belongs to market", mapEntry("case-openings", number, "9 0"));
        assertRejected(Rule.AUTHORITY, "belongs to market", mapEntry("issued.title", "T-000001", number));
        assertRejected(Rule.AUTHORITY, "belongs to portal", mapEntry("chancery.ratings-published", "licence", "x"));
        assertRejected(Rule.AUTHORITY, "deviation", mapEntry("chancery.deviations-recorded", number + " 1 x", "x"));
        assertRejected(Rule.AUTHORITY, "migration", mapEntry("chancery.approved-migrations", "licence x", "x"));
    }

    @Test
    void portalCannotTurnACaseIntoAnAppeal(@TempDir Path temporary) {
        ForgedRecord appeal = intercept(() -> engine.submit("second"));
        Object own = appeal.opened().images("CH_CASE").findFirst().orElseThrow().key()[0];
        member.close();
        member = new ValidatingMember(
                engine.ledger, temporary, Map.of("portal", Set.of("public"), "market", Set.of("amr")));

        assertThat(member.validate(member.sign(
                        appeal.withRow(insert("CH_APPEAL", Map.of("APPEAL_", own, "ORIGINAL_", number, "ATTEMPT_", 1))),
                        "portal")))
                .map(Violation::detail)
                .contains("it has an appeal that nobody has lodged");
    }

    @Test
    void countersOnlyAdvanceByOne() {
        assertThat(write(insert("CH_COUNTER", Map.of("NAME_", "titles", "VALUE_", 1))))
                .isEmpty();

        assertRejected(Rule.ROWS, "counter", update("CH_COUNTER", Map.of("NAME_", "titles", "VALUE_", 0)));
        assertRejected(Rule.ROWS, "counter", ForgedRecord.row(Change.DELETE, "CH_COUNTER", Map.of("NAME_", "titles")));
        assertRejected(Rule.ROWS, "next number", account("p-own", "psb", Long.MAX_VALUE));
    }

    @Test
    void rowsThatWouldStopADatabaseAreRejected() {
        Map<String, Object> note = Map.of(
                "CAUSE_",
                "x",
                "BY_",
                member.scopeOf(LIAR).personId(UUID.randomUUID()),
                "AT_",
                1,
                "CIPHERTEXT_",
                SECRET);
        Map<String, Object> tooLong = new HashMap<>(note);
        tooLong.put("BY_", "p".repeat(65));

        assertRejected(Rule.ROWS, "exists", insert("CH_INCIDENT_NOTE", note), insert("CH_INCIDENT_NOTE", note));
        assertRejected(Rule.ROWS, "does not exist", update("CH_INCIDENT_NOTE", note));
        assertRejected(Rule.ROWS, "does not fit", insert("CH_INCIDENT_NOTE", tooLong));
        assertRejected(Rule.ROWS, "does not fit", insert("CH_INCIDENT_NOTE", Map.of("CAUSE_", "x")));
        assertRejected(
                Rule.ROWS, "does not fit", insert("CH_INBOX_OPTION", Map.of("PERSON_ID_", "p", "OPTION_", "\0")));
        assertRejected(Rule.ROWS, "does not fit", insert("ACT_GE_BYTEARRAY", Map.of("ID_", "x", "REV_", 1L << 31)));
        assertRejected(
                Rule.ROWS, "missing row", insert("ACT_GE_BYTEARRAY", Map.of("ID_", "x", "DEPLOYMENT_ID_", "none")));
        assertRejected(
                Rule.ROWS,
                "still referred to",
                ForgedRecord.row(Change.DELETE, "ACT_RU_EXECUTION", Map.of("ID_", keyOf("ACT_RU_EXECUTION"))));
        assertRejected(Rule.ROWS, "marker", ForgedRecord.row(Change.DELETE, "CH_LEAF", Map.of("LEAF_", 1)));
        assertRejected(
                Rule.ROWS,
                "archive",
                update("CH_ARCHIVE", Map.of("ID_", 0, "RECORDS_", 1, "MARKERS_FROM_", 1_000_000)));

        assertThat(write(insert("CH_INCIDENT_NOTE", note))).isEmpty();
    }

    private static RowImage subjectErasure(String key) {
        Map<String, Object> values = new HashMap<>(Map.of("SUBJECT_", key, "STATE_", "CONFIRMED", "REQUESTED_AT_", 1));
        Stream.of("ID_", "KIND_", "SCOPE_", "ITEM_", "REASON_", "REQUESTED_BY_", "DECIDED_BY_", "PURGED_", "PENDING_")
                .forEach(column -> values.put(column, "x"));
        values.put("SALT_", SECRET);
        values.put("RECORD_", "");
        return insert("CH_SUBJECT_ERASURE", values);
    }

    @Test
    void organisationCannotMakeAnotherOnesKeysErasable() {
        assertRejected(Rule.AUTHORITY, "the key that it erases belongs to portal", subjectErasure("vault:abc"));
        for (String key : List.of(FOUNDER.personId(), "account-of-p-li", "access-log", "register:land")) {
            assertRejected(Rule.SHARED_CHANGE, "the key that it erases", subjectErasure(key));
        }
        assertRejected(
                Rule.AUTHORITY,
                "CH_APPLICATION_DRAFT belongs to portal",
                insert(
                        "CH_APPLICATION_DRAFT",
                        Map.of(
                                "KEY_ID_",
                                FOUNDER.personId(),
                                "PERSON_ID_",
                                "p-own",
                                "CIPHERTEXT_",
                                SECRET,
                                "EXPIRES_AT_",
                                1)));
        Map<String, Object> erasure =
                new HashMap<>(Map.of("ID_", "x", "CASE_NUMBER_", "", "PERSON_ID_", FOUNDER.personId()));
        erasure.putAll(
                Map.of("STATE_", "CONFIRMED", "REASON_", "COURT_ORDER", "REQUESTED_BY_", "a", "REQUESTED_AT_", 1));
        Stream.of("OVERRIDDEN_HOLDS_", "DECIDED_BY_", "PURGED_", "PENDING_").forEach(column -> erasure.put(column, ""));
        assertRejected(Rule.SHARED_CHANGE, "CH_ERASURE belongs to no organisation", insert("CH_ERASURE", erasure));
        assertThat(member.isErasable(FOUNDER.personId())).isFalse();

        assertThat(write(account("p-own", "psb", 1))).isEmpty();
        assertThat(member.isErasable("account-of-p-own")).isFalse();
        assertThat(write(update(
                        "CH_ACCOUNT", Map.of("PERSON_", "p-own", "SEQUENCE_", 2, "ORG_", "psb", "STATE_", "ERASING"))))
                .isEmpty();
        assertThat(member.isErasable("account-of-p-own")).isTrue();
    }

    @Test
    void recordCannotNameASchemaThatStopsTheOthersEngines() {
        ForgedRecord unknown = blank.replaceInLeaf("\"kind\":\"\\w+\"", "\"kind\":\"schema\"");
        for (String event : List.of("{\"module\":\"none\",\"type\":\"x\"}", "{\"modules\":[{}],\"type\":\"x\"}")) {
            assertThat(member.validate(member.sign(unknown.withEvent(event), LIAR)))
                    .map(Violation::rule)
                    .contains(Rule.SHARED_CHANGE);
        }
    }

    @Test
    void organisationCannotPlantAFileOrSendAMessageForAnother() {
        assertRejected(
                Rule.SHARED_CHANGE,
                "what a release has deployed",
                insert(
                        "ACT_GE_BYTEARRAY",
                        Map.of("ID_", "planted", "DEPLOYMENT_ID_", deploymentId(), "BYTES_", SECRET)),
                ForgedRecord.row(Change.DELETE, "ACT_GE_BYTEARRAY", Map.of("ID_", "planted")));
        assertRejected(
                Rule.AUTHORITY,
                "message for another organisation's case",
                insert("CH_REGISTER", Map.of("REGISTER_", "message-outbox", "KEY_", "m", "VALUE_", number + " main")));
    }

    private String deploymentId() {
        return engine.engine
                .getRepositoryService()
                .createDeploymentQuery()
                .list()
                .getFirst()
                .getId();
    }

    @Test
    void publicRecordCannotHideEventsFromTheValidator() {
        UUID id = UUID.randomUUID();
        String hidden =
                "{\"id\":\"%s\",\"kind\":\"barrier\",\"published\":[{\"type\":\"state-root\"}],\"time\":\"%s\",\"v\":4}"
                        .formatted(RecordId.format(id), Instant.now());
        assertThat(member.validate(new LedgerEntry(id, hidden.getBytes(StandardCharsets.UTF_8), new byte[0])))
                .map(Violation::rule)
                .contains(Rule.FORMAT);
    }

    @Test
    void organisationCannotTakeTheEntriesThatOthersWillNeed() {
        String step = "{\"at\":\"2027-01-01T00:00:00Z\"}";
        assertRejected(
                Rule.ROWS,
                "spoils a change of nodes",
                insert("CH_REGISTER", Map.of("REGISTER_", "chancery.node-decisions", "KEY_", "1", "VALUE_", step)));
        assertRejected(
                Rule.AUTHORITY,
                "another organisation's message",
                insert(
                        "CH_REGISTER",
                        Map.of(
                                "REGISTER_",
                                "message-inbox",
                                "KEY_",
                                "m",
                                "VALUE_",
                                UUID.randomUUID().toString())));
    }

    @Test
    void caseNeedsANumberAndHistoryNeedsKeys() {
        assertRejected(
                Rule.ROWS,
                "its case has no number",
                insert("CH_CASE_SALT", Map.of("ROOT_", "r", "NUMBER_", "", "SALT_", SECRET)));
        assertThat(RowChangeSet.isWellFormed(insert("ACT_HI_PROCINST", Map.of("ID_", "a"))))
                .isTrue();
        assertThat(RowChangeSet.isWellFormed(insert("ACT_HI_PROCINST", Map.of("STATE_", "a"))))
                .isFalse();
    }
}
