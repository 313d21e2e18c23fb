package org.chancery.features.accounts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.features.accounts.BookFixture.COLLEAGUE;
import static org.chancery.features.accounts.BookFixture.TREASURER;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.chancery.audit.conformance.ConformanceChecker;
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.admin.ProcessAdminService;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.workbench.ModelCheckService;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.node.EngineNode;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.features.accounts.BookApprovalService.HoldReason;
import org.chancery.features.registers.engine.RegisterSentences;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.operaton.bpm.engine.RuntimeService;

/** Tests that no model and no intervention lets one person move money out (I11). */
class PayoutRuleTest {

    private static final Actor ANALYST = new Actor("p-analyst", "amr", Set.of(Actor.Role.ANALYST), Set.of());
    private static final Actor OPERATOR = new Actor("p-operator", "fin", Set.of(Actor.Role.PROCESS_OPERATOR), Set.of());
    private static final String BOOK =
            CashPack.DECLARATION.replace("\"Treasury\"", "\"Treasury\",\"bank\":\"999100000000\"");
    private static final String PAY =
            "sendPayment; bookName=cash; fromAccount=pot:key; payeeRegister=payees; payeeKey=key";
    private static final String PAYEES = """
            {"id":"payees","register":{"key":"code","custodian":"fin",
               "payee":{"name":"holder","account":"number","bank":"bank"}},
             "components":[{"type":"textfield","key":"code","properties":{"privacy":"public"}},
               {"type":"textfield","key":"holder"},{"type":"textfield","key":"number"},
               {"type":"textfield","key":"bank"}]}""";

    /** The steps of a model that have no template, by id. */
    private static final Map<String, String> NODES = Map.of(
            "a",
            userTask("a", "wait", ""),
            "a2",
            userTask("a2", "wait", ""),
            "b",
            userTask("b", "wait", "a"),
            "both",
            userTask("both", "wait", "a, a2"),
            "edits",
            userTask("edits", "amend", "a"),
            "asks",
            "<userTask id='asks' camunda:assignee='${applicant}' camunda:formRef='amend' camunda:formRefBinding='deployment'/>",
            "or",
            "<exclusiveGateway id='or'/>",
            "fork",
            "<parallelGateway id='fork'/>",
            "join",
            "<parallelGateway id='join'/>",
            "late",
            "<boundaryEvent id='late' attachedToRef='b'><timerEventDefinition><timeDuration>P1D</timeDuration>"
                    + "</timerEventDefinition></boundaryEvent>");

    private static final Map<String, String> TASKS = Map.ofEntries(
            Map.entry("pay", PAY + "; amount=sum"),
            Map.entry(
                    "typed",
                    "sendPayment; bookName=cash; fromAccount=fees; amount=sum; payeeName=name; payeeAccount=iban"),
            Map.entry("fixed", PAY + "; amount=twice; computedAmount=true; <twice=5"),
            Map.entry("doubled", PAY + "; amount=twice; computedAmount=true; <twice=sum * 2"),
            Map.entry("claimed", PAY + "; amount=sum; computedAmount=true"),
            Map.entry("credit", "transferMoney; bookName=cash; fromAccount=source; toAccount=pot:key; amount=sum"),
            Map.entry("use", CashPack.SPEND),
            Map.entry("reserve", "reserveMoney; bookName=cash; fromAccount=fees; toAccount=pot:key; amount=sum"),
            Map.entry("settle", "settleReservation; earlierStep=reserve"),
            Map.entry("collect", CashPack.COLLECT),
            Map.entry("refund", "refundPayment; earlierStep=collect"),
            Map.entry("back", "refundPayment; earlierStep=collect; refundToPayer=true"),
            Map.entry("enrol", "updateEntry; registerName=payees; entryKey=key; personalValues=number=iban"),
            Map.entry("tell", "sendNotice; noticeZh=变更; noticeEn=Changed"));

    private static BookFixture node;
    private static EngineConfig.Database database;

    @BeforeAll
    static void start(@TempDir Path directory) {
        node = new BookFixture(directory, pack(2, "a b pay"));
        database = DatabaseFixture.in(directory);
    }

    @AfterAll
    static void checkAndStop() {
        node.close();
    }

    private static String userTask(String id, String form, String separateFrom) {
        String property = "<extensionElements><camunda:properties><camunda:property name='separateFrom' value='%s'/>"
                + "</camunda:properties></extensionElements>";
        return "<userTask id='%s' camunda:candidateGroups='fin' camunda:formRef='%s' camunda:formRefBinding='deployment'>%s</userTask>"
                .formatted(id, form, separateFrom.isEmpty() ? "" : property.formatted(separateFrom));
    }

    /** @param paths lists of ids, separated by commas; the first leads from the start to the end */
    private static ModelFiles pack(int format, String paths) {
        Set<String> parts = new LinkedHashSet<>();
        for (String path : ("spend-0 " + paths.replaceFirst("(,|$)", " spend-1$1")).split(", ")) {
            String[] ids = path.split(" ");
            for (int i = 0; i < ids.length; i++) {
                parts.add(
                        TASKS.containsKey(ids[i])
                                ? CashPack.task(ids[i], TASKS.get(ids[i]))
                                : NODES.getOrDefault(ids[i], ""));
                if (i > 0) {
                    String test = i == 1 ? "${sum > 5}" : "${sum &lt;= 5}";
                    parts.add("<sequenceFlow id='%1$s-%2$s' sourceRef='%1$s' targetRef='%2$s'>%3$s</sequenceFlow>"
                            .formatted(
                                    ids[i - 1],
                                    ids[i],
                                    ids[i - 1].equals("or")
                                            ? "<conditionExpression>" + test + "</conditionExpression>"
                                            : ""));
                }
            }
        }
        String process = CashPack.uncaught("spend")
                .replaceFirst("<sequenceFlow.*?/>", Matcher.quoteReplacement(String.join("", parts)));
        return CashPack.withProcesses(process)
                .with(Map.of(
                        "cash.book",
                        BOOK,
                        "payees.register",
                        PAYEES,
                        "amend.form",
                        """
                        {"id":"amend","components":[{"type":"number","key":"sum","properties":{"privacy":"public"}}]}""",
                        "pack.json",
                        "{\"format\":" + format + ",\"process\":\"spend\"}"));
    }

    private static ModelCheckService.Result check(ModelFiles generated) {
        ModelFiles files = PlaceholderTexts.addTo(generated);
        String model = files.filterBySuffix(".bpmn").firstKey();
        String declared = files.texts()
                .get(model)
                .replaceFirst("<camunda:properties>", "$0<camunda:property name='payout' value='true'/>");
        return node.engine.service(ModelCheckService.class).check(ANALYST, files.with(Map.of(model, declared)));
    }

    @Test
    void applicationThatLeadsToAPaymentMustNeedASecondFactor() {
        ModelCheckService checks = node.engine.service(ModelCheckService.class);

        assertThat(codes(checks.check(ANALYST, pack(2, "a b pay")).errors()))
                .containsExactly("model.payout-undeclared");
    }

    private static List<String> codes(List<Finding> findings) {
        return findings.stream().map(Finding::code).toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a b pay                          |
            fork a join pay, fork b join     |
            or a both pay, or a2 both        |
            edits a pay                      |
            a edits pay                      | payout.one-person
            a b asks pay                     | payout.one-person
            fork a b join pay, fork asks join | payout.one-person
            pay                              | payout.one-person
            a pay                            | payout.one-person
            a a2 pay                         | payout.one-person
            a or b pay, or pay               | payout.one-person
            or a b pay, or b                 | payout.one-person
            a b pay, late pay                | payout.one-person
            a b pay or, or a2 pay            | payout.one-person
            a b pay or, or a                 |
            a b typed                        | payout.typed-payee
            fixed                            |
            doubled                          | payout.not-computed
            claimed                          | payout.not-computed
            a credit                         | payout.one-person
            a b credit                       |
            use                              |
            reserve a settle                 | payout.one-person
            reserve a b settle               |
            collect a refund                 | payout.undeclared-refund
            collect back                     |
            a enrol tell                     | entry-task.payee-approval
            a b enrol                        | entry-task.payee-notice
            a b enrol tell                   |
            """)
    void releaseNeedsTwoPeopleAndAVerifiedPayeeOnEveryPath(String paths, String error) {
        assertThat(codes(check(pack(2, paths)).errors()))
                .isEqualTo(Stream.ofNullable(error).toList());
    }

    @Test
    void bookMustNameItsBankAndTheRegisterMustListPayees() {
        assertThat(codes(check(pack(2, "a b pay").with(Map.of("cash.book", CashPack.DECLARATION)))
                        .errors()))
                .containsExactly("payout.own-bank");
        String plain = PAYEES.replaceFirst(",\\s*\"payee\":\\{.*?}", "");
        assertThat(codes(check(pack(2, "a b pay").with(Map.of("payees.register", plain)))
                        .errors()))
                .contains("money-task.payee-register");
    }

    @Test
    void approverIsToldOfEachException() {
        assertThat(check(pack(2, "collect back fixed")).exceptions())
                .extracting(finding -> finding.element() + " " + finding.code())
                .containsExactly("back payout.exception.refundToPayer", "fixed payout.exception.computedAmount");
    }

    @Test
    void oldFormatOnlyWarnsButNoServiceCanReturnToIt() {
        deploy(2, "a b pay");
        ModelCheckService.Result result = check(pack(1, "typed"));

        assertThat(codes(result.warnings())).contains("payout.one-person", "payout.typed-payee");
        assertThat(codes(result.errors())).containsExactly("pack.format-lowered");
        assertThat(codes(check(pack(3, "a b pay")).errors())).contains("pack.manifest");
        assertThatThrownBy(() -> deploy(2, "a pay")).isInstanceOf(EngineException.ModelRefused.class);
    }

    /** Returns the id of the new version. */
    private static String deploy(int format, String paths) {
        node.engine.models().deploy(ANALYST, "spend", pack(format, paths).resources());
        return node.engine
                .processEngine()
                .getRepositoryService()
                .createProcessDefinitionQuery()
                .processDefinitionKey("spend")
                .latestVersion()
                .singleResult()
                .getId();
    }

    private static void register(String key, String number) {
        RegisterSentences.load(
                node.engine, "payees", Map.of("code", key, "holder", "李收款", "number", number, "bank", "999100000001"));
    }

    /** Starts a case for a registered payee with money. */
    private static BookFixture.Filed file() {
        String key = node.newPot("100");
        register(key, "6200000000000002");
        return node.file("spend", key, "10", "iban", "6200000000000666", "note", "Rent");
    }

    private static void complete(BookFixture.Filed filed, Actor... clerks) {
        for (Actor clerk : clerks) {
            node.engine
                    .tasks()
                    .complete(
                            clerk,
                            node.engine
                                    .tasks()
                                    .inbox(clerk, filed.number())
                                    .getFirst()
                                    .id(),
                            Map.of());
        }
    }

    private static Optional<HoldReason> holdOf(BookFixture.Filed filed) {
        return node.approvals().list(TREASURER, "cash").stream()
                .filter(proposal -> proposal.payments().stream()
                        .anyMatch(order -> order.caseNumber().equals(filed.number())))
                .flatMap(proposal -> proposal.holdReason().stream())
                .findFirst();
    }

    @ParameterizedTest
    @CsvSource({"a b pay, 2, 10.00", "fixed, 0, 5.00"})
    void approvedOrDeclaredOrderGoesToTheRegisteredAccountAtOnce(String paths, int approvals, String amount) {
        deploy(2, paths);
        node.payments().exchange(node.bank); // the orders of other tests
        BigDecimal before = node.bank.totalPaidTo("6200000000000002");
        complete(file(), Arrays.copyOf(new Actor[] {TREASURER, COLLEAGUE}, approvals));

        node.payments().exchange(node.bank);

        assertThat(node.bank.totalPaidTo("6200000000000002").subtract(before)).isEqualTo(amount);
    }

    @Test
    void anotherServiceCannotBorrowAnException() {
        deploy(2, "fixed");
        String call = "<callActivity id='caller-1' calledElement='spend'><extensionElements>"
                + "<camunda:in variables='all'/></extensionElements></callActivity>";
        ModelFiles caller =
                CashPack.withProcesses(CashPack.uncaught("caller", "wait").replaceFirst("<userTask.*?/>", call));
        node.engine.models().deploy(ANALYST, "caller", caller.resources());

        assertThat(holdOf(node.file("caller", file().field("key"), "10"))).contains(HoldReason.NOT_APPROVED);
    }

    @Test
    void leavingOutTheFormatHoldsEvenADeclaredException() {
        deploy(1, "fixed");
        assertThat(holdOf(file())).contains(HoldReason.OLD_FORMAT);
    }

    @Test
    void orderOfAnEditedCaseIsHeldAndNeitherItsOperatorNorItsApplicantCanApproveIt() {
        deploy(2, "a b pay");
        BookFixture.Filed filed = file();
        complete(filed, TREASURER);
        node.engine
                .service(ProcessAdminService.class)
                .editVariable(
                        OPERATOR, filed.number(), "note", "Rent", "Fees", ProcessAdminService.Reason.FAULT_MENDED);
        complete(filed, COLLEAGUE);

        assertThat(holdOf(filed)).contains(HoldReason.INTERVENTION);
        Actor asClerk = new Actor(OPERATOR.personId(), "fin", TREASURER.roles(), TREASURER.groups());
        Actor applicantAsClerk = new Actor(filed.applicant().personId(), "fin", TREASURER.roles(), TREASURER.groups());
        for (Actor involved : List.of(asClerk, applicantAsClerk)) {
            assertThatThrownBy(() -> node.approvals()
                            .approve(
                                    involved,
                                    "cash",
                                    filed.payments().getFirst().id()))
                    .hasMessageStartingWith("book.same-person");
        }
    }

    /** Starts a case in an old version whose only task is {@code a}, and migrates it behind {@code b}. */
    private static BookFixture.Filed migratePastAnApproval(String steps) {
        String old = deploy(1, "a");
        BookFixture.Filed filed = file();
        RuntimeService runtime = node.engine.processEngine().getRuntimeService();
        runtime.newMigration(runtime.createMigrationPlan(old, deploy(2, "b a " + steps))
                        .mapEqualActivities()
                        .build())
                .processInstanceQuery(runtime.createProcessInstanceQuery().processDefinitionId(old))
                .execute();
        return filed;
    }

    @Test
    void caseThatIsMigratedPastAnApprovalMovesNoMoneyOnOneClerksWord(@TempDir Path directory) {
        BookFixture witnessed = node;
        node = new BookFixture(directory, pack(1, "a")); // witnesses report every migration, so they are not asked
        try (EngineNode engine = node.engine) {
            BookFixture.Filed paying = migratePastAnApproval("pay");
            complete(paying, TREASURER);
            assertThat(holdOf(paying)).contains(HoldReason.NOT_APPROVED);
            assertThatThrownBy(() -> complete(migratePastAnApproval("credit"), TREASURER))
                    .hasMessageStartingWith("money.invalid-approval");
            assertThatThrownBy(() -> complete(migratePastAnApproval("enrol tell"), TREASURER))
                    .hasMessageStartingWith("task.two-people");
        } finally {
            node = witnessed;
        }
    }

    @Test
    void stepThatPaysTheSamePayeeAgainIsHeld() {
        deploy(2, "a b pay or, or a");
        BookFixture.Filed filed = file();
        complete(filed, TREASURER, COLLEAGUE);
        assertThat(holdOf(filed)).isEmpty();
        complete(filed, TREASURER, COLLEAGUE);
        assertThat(holdOf(filed)).contains(HoldReason.REPEATED);
    }

    @Test
    void loadCannotChangeAPayee() {
        register("fixed", "6200000000000002");
        assertThatThrownBy(() -> register("fixed", "6200000000000666"))
                .isInstanceOfSatisfying(
                        EngineException.InvalidInput.class,
                        refused ->
                                assertThat(refused.problems().getFirst().code()).isEqualTo("load.payee"));
    }

    /** Exchanges what two keys of the register hold, behind the ledger's back. */
    private static void swapPayees(String... keys) throws SQLException {
        String rename = "update CH_REGISTER_ENTRY set KEY_ = ? where KEY_ = ?";
        List<String> stored = Stream.of(keys)
                .map(key -> HexFormat.of().formatHex(key.getBytes(StandardCharsets.UTF_8)))
                .toList();
        try (Connection connection = DatabaseFixture.connect(database)) {
            Jdbc.update(connection, rename, "00", stored.get(0));
            Jdbc.update(connection, rename, stored.get(0), stored.get(1));
            Jdbc.update(connection, rename, stored.get(1), "00");
        }
    }

    @Test
    void membersOfASharedLedgerReportAnOrderToAnotherPayee() throws SQLException {
        deploy(2, "a b pay");
        BookFixture.Filed honest = file();
        BookFixture.Filed diverted = file();
        register("accomplice", "6200000000000666");
        long firstShared = node.ledger.head().size();
        node.ledger.setShared(true);
        try {
            complete(honest, TREASURER, COLLEAGUE);

            swapPayees(diverted.field("key"), "accomplice");
            complete(diverted, TREASURER, COLLEAGUE);
            swapPayees(diverted.field("key"), "accomplice");

            ConformanceChecker witness = node.engine.newConformanceChecker();
            long size = node.ledger.head().size();
            assertThat(LongStream.range(0, size)
                            .boxed()
                            .flatMap(leaf -> witness.check(leaf, node.ledger.record(leaf)).stream())
                            .filter(finding -> finding instanceof ConformanceFinding.Deviation found
                                    && found.leaf() >= firstShared))
                    .singleElement()
                    .isInstanceOfSatisfying(ConformanceFinding.Deviation.class, deviation -> {
                        assertThat(deviation.leaf()).isEqualTo(size - 1);
                        assertThat(deviation.reason()).isEqualTo("the order's payee is not the one in the register");
                    });
        } finally {
            node.ledger.setShared(false);
        }
    }
}
