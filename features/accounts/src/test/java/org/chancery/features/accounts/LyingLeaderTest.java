package org.chancery.features.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.audit.attestation.FinalityProof;
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.audit.conformance.FindingKey;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.conformance.LedgerConformance;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.spi.conformance.CheckerFinding;
import org.chancery.features.accounts.BookFixture.Filed;
import org.chancery.features.accounts.bank.Bank;
import org.chancery.features.accounts.bank.BankParty;
import org.chancery.features.accounts.bank.DirectoryBank;
import org.chancery.features.accounts.bank.OrderVerifier;
import org.chancery.features.accounts.bank.Pain001Codec;
import org.chancery.features.accounts.bank.PaymentOrder;
import org.chancery.features.accounts.bank.SimulatedBank;
import org.chancery.ledger.ByzantineQuorum;
import org.chancery.ledger.Hash;
import org.chancery.ledger.LedgerEntry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Falsifies the records of an honest run. A witness must report each lie at its record, and with one lying witness of
 * four the bank must execute no payment that depends on it.
 */
class LyingLeaderTest {

    private static BookFixture node;
    private static List<String> honest;
    private static PaymentOrder order;

    private List<JsonNode> records;

    @BeforeAll
    static void run(@TempDir Path directory) throws Exception {
        node = new BookFixture(directory);
        node.post(
                BookFixture.posting("source", "pot:A", "100"),
                BookFixture.posting("source", "line:A", "1"),
                BookFixture.posting("pot:A", "pot:B", "50"));
        node.file("spend", "A", "1");
        node.file("overspend", "A", "2");
        node.file("spend", "A", "60");
        node.file("settle", "A", "5", "part", 3).completeTask();
        node.file("twice", "A", "4");
        node.file("void", "A", "5").completeTask();
        node.file("settle", "A", "1", "part", 2).completeTask();
        node.file("reverse", "A", "6").completeTask();
        Filed freeze = node.file("freeze", "A", "0");
        node.file("spend", "A", "1");
        freeze.completeTask();
        node.file("deposit", "A", "80").pay("80").completeTask();
        node.file("keep", "A", "5").pay("5");
        node.file("fund", "B", "10").completeTask();
        node.closeMismatch("cash", mismatches().getFirst());
        Filed stopped = node.file("payFirm", node.newPot("9"), "9", "unit", "FIRM-1");
        String stop = node.proposeStop(
                BookFixture.TREASURER, "cash", stopped.payments().getFirst().id());
        node.approvals().approve(BookFixture.COLLEAGUE, "cash", stop);
        String id = node.file("pay", "B", "55", "name", "李收款", "iban", "6200000000000002")
                .completeTask()
                .payments()
                .getFirst()
                .id();
        BookFixture.approveOrders(node.engine);
        node.payments().exchange(new DirectoryBank(directory));
        order = Pain001Codec.read(Files.readAllBytes(directory.resolve("orders/" + id + ".xml")));
        node.bank.submit(id, Files.readAllBytes(directory.resolve("orders/" + id + ".xml")));
        String request =
                node.file("deposit", "A", "20").pay("19").payments().getFirst().id();
        PaymentService.Matching matching =
                new PaymentService.Matching(mismatches(), List.of(request), Optional.empty(), true);
        node.approvals()
                .approve(
                        BookFixture.COLLEAGUE,
                        "cash",
                        node.payments().proposeMatch(BookFixture.TREASURER, "cash", matching));
        honest = node.records();
    }

    private static List<String> mismatches() {
        return node.payments().mismatches(BookFixture.TREASURER, "cash").stream()
                .map(PaymentService.Mismatch::id)
                .toList();
    }

    @AfterAll
    static void checkAndStop() {
        node.close();
    }

    @BeforeEach
    void copyRecords() {
        records = honest.stream().map(JsonCodec::parse).toList();
    }

    /** An event and the record that has it. */
    private record Located(int leaf, ArrayNode transitions, ObjectNode event) {

        Located set(String pointer, String json) {
            JsonPointer path = JsonPointer.compile(pointer);
            ((ObjectNode) event.at(path.head())).set(path.last().getMatchingProperty(), JsonCodec.parse(json));
            return this;
        }

        Located remove() {
            transitions.removeIf(other -> other == event);
            return this;
        }

        /** Replaces the event with a copy of another. */
        Located become(Located other) {
            event.setAll(other.event());
            return this;
        }
    }

    /** @param index negative to count from the end */
    private Located event(String type, int index) {
        List<Located> found = new ArrayList<>();
        for (int leaf = 0; leaf < records.size(); leaf++) {
            ArrayNode transitions = (ArrayNode) records.get(leaf).get("transitions");
            for (JsonNode event : transitions) {
                if (event.get("type").asString().equals(type)) {
                    found.add(new Located(leaf, transitions, (ObjectNode) event));
                }
            }
        }
        return found.get(Math.floorMod(index, found.size()));
    }

    private byte[] bytes(int leaf) {
        return records.get(leaf).toString().getBytes(StandardCharsets.UTF_8);
    }

    /** Asserts that the first findings are in this record, and returns the codes of its deviations. */
    private List<String> findingsAt(Located lie) {
        LedgerConformance witness = new LedgerConformance(node.engine.models()::findByHash);
        for (int leaf = 0; leaf < lie.leaf(); leaf++) {
            assertThat(witness.read(leaf, bytes(leaf))).isEmpty();
        }
        return witness.read(lie.leaf(), bytes(lie.leaf())).stream()
                .filter(finding -> finding.kind() == CheckerFinding.Kind.DEVIATION)
                .map(CheckerFinding::code)
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            book-declared      | 0 | /text               | "{\\"book\\":{}}" | book-undeployed
            book-declared      | 0 | /processes          | ["stranger"] | book-undeployed
            transfers-imported | 0 | /transfers/0/from   | "suspense" | book-right
            transfers-imported | 0 | /transfers/0/amount | -1         | book-malformed
            transfers-imported | 0 | /transfers/2/amount | 10001      | book-limit
            transfer-posted    | 0 | /amount             | 101        | book-amount
            transfer-posted    | 0 | /from               | "source"   | book-amount
            transfer-posted    | 0 | /to                 | "payee:Z"  | book-amount
            transfer-posted    | 1 | /flagged            | false      | book-limit
            transfer-refused   | 0 | /reason             | "frozen"   | book-outcome
            transfer-reserved  | 0 | /amount             | 1          | book-amount
            transfer-settled   | 0 | /amount             | 500        | book-amount
            transfer-voided    | 0 | /amount             | 900        | book-amount
            transfer-reversed  | 0 | /amount             | 900        | book-amount
            account-frozen     | 0 | /account            | "pot:B"    | book-step
            account-unfrozen   | 0 | /account            | "pot:B"    | book-step
            reservation-lapsed | 0 | /step               | "other"    | book-left
            balance-swept      | 0 | /to                 | "pot:A"    | book-step
            balance-swept      | 0 | /amount             | 1          | book-left
            payment-requested  | 0 | /amount             | 1          | book-amount
            payment-received   | 0 | /entry              | "9.0"      | book-entry
            payment-received   | 1 | /entry              | "1.0"      | book-entry
            payment-received   | 0 | /amount             | 9000       | book-entry
            payment-received   | 0 | /to                 | "fees"     | book-amount
            payment-ordered    | 0 | /payee              | "other"    | book-payee
            payment-ordered    | 2 | /amount             | 5501       | book-amount
            payment-ordered    | 2 | /bankAccount        | "1"        | book-payee
            payment-ordered    | 2 | /currency           | "USD"      | book-payee
            statement-imported | 0 | /entries            | [8001]     | book-statement
            statement-imported | 1 | /number             | 1          | book-statement
            payment-confirmed  | 0 | /payment            | "other"    | book-entry
            mismatch-closed    | 0 | /entry              | "1.0"      | book-entry
            statement-imported | 0 | /charges            | 100        | book-statement
            entries-regrouped  | 0 | /difference         | 0          | book-entry
            entries-regrouped  | 0 | /entries            | ["1.0"]    | book-entry
            payment-stopped    | 0 | /to                 | "pot:A"    | book-entry
            payment-stopped    | 0 | /amount             | 901        | book-entry
            """)
    void changedMember(String type, int index, String pointer, String json, String code) {
        assertThat(findingsAt(event(type, index).set(pointer, json))).contains(code);
    }

    @Test
    void statementThatDoesNotOpenWithTheLastBalance() {
        Located second = event("statement-imported", 1);
        second.set("/opening", String.valueOf(second.event().get("opening").asLong() + 1));
        assertThat(findingsAt(second.set(
                        "/closing", String.valueOf(second.event().get("closing").asLong() + 1))))
                .containsExactly("book-statement");
    }

    @Test
    void ignoredLimit() {
        assertThat(findingsAt(event("transfer-refused", 0)
                        .become(event("transfer-posted", 0))
                        .set("/amount", "6000")))
                .contains("book-limit");
    }

    @Test
    void ignoredFreeze() {
        assertThat(findingsAt(event("transfer-refused", -1).become(event("transfer-posted", 0))))
                .contains("book-limit");
    }

    @Test
    void secondSettlement() {
        assertThat(findingsAt(event("transfer-refused", 1).become(event("transfer-settled", 1))))
                .contains("book-outcome");
    }

    @Test
    void moneyCreatedWithoutAStep() {
        Located posted = event("transfer-posted", 0);
        posted.transitions().add(posted.event().deepCopy().put("from", "source").put("to", "pot:A"));
        assertThat(findingsAt(posted)).containsExactly("book-step");
    }

    @ParameterizedTest
    @CsvSource({
        "transfer-posted, book-step",
        "reservation-lapsed, book-left",
        "balance-swept, book-left",
        "payment-received, book-unpaid"
    })
    void omittedEvent(String type, String code) {
        assertThat(findingsAt(event(type, 0).remove())).containsExactly(code);
    }

    /** Returns the strongest proof that the leader can get for the last order in the records. */
    private FinalityProof prove() {
        return prove(event("payment-ordered", -1).leaf());
    }

    private FinalityProof prove(int leaf) {
        InMemoryLedger log = new InMemoryLedger();
        IntStream.range(0, records.size())
                .forEach(index -> log.append(new LedgerEntry(UUID.randomUUID(), bytes(index), new byte[0]), 1));
        SigningWitnesses witnesses = new SigningWitnesses(log, node.engine.models()::findByHash);
        witnesses.lastLies = true;
        return new FinalityProof(
                leaf,
                records.get(leaf).toString(),
                witnesses.conformanceStatements().stream()
                        .map(statement -> new FinalityProof.Confirmation(
                                statement.note(),
                                statement.findingsText(),
                                log.inclusionProof(leaf, statement.head().size()).stream()
                                        .map(Hash::base64)
                                        .toList()))
                        .toList());
    }

    private static FinalityProof withConfirmations(
            FinalityProof proof, List<FinalityProof.Confirmation> confirmations) {
        return new FinalityProof(proof.leaf(), proof.record(), confirmations);
    }

    private static boolean bankPays(FinalityProof proof, String amount, BankParty payee) throws IOException {
        SimulatedBank bank =
                new SimulatedBank(Clock.systemUTC(), new OrderVerifier(SigningWitnesses.policy()), Optional.empty());
        try {
            bank.submit(
                    order.id(),
                    Pain001Codec.write(new PaymentOrder(
                            order.id(),
                            order.createdAt(),
                            order.debtor(),
                            payee,
                            new BigDecimal(amount),
                            "CNY",
                            "",
                            order.salt(),
                            JsonCodec.write(proof))));
        } catch (Bank.OrderRejectedException rejected) {
            assertThat(rejected).hasMessage("no valid proof of finality");
        }
        return !bank.executed().isEmpty();
    }

    private static boolean bankPays(FinalityProof proof) throws IOException {
        return bankPays(proof, "55", order.creditor());
    }

    @Test
    void bankPaysAConformantOrderThatThreeWitnessesConfirm() throws IOException {
        FinalityProof proof = prove();
        FinalityProof.Confirmation liar = proof.confirmations().getLast();

        assertThat(bankPays(withConfirmations(proof, proof.confirmations().subList(0, 3))))
                .isTrue();
        assertThat(bankPays(withConfirmations(proof, proof.confirmations().subList(2, 4))))
                .isFalse();
        assertThat(bankPays(withConfirmations(proof, List.of(liar, liar, liar))))
                .isFalse();
    }

    @Test
    void bankRefusesAFileThatDiffersFromItsRecord() throws IOException {
        assertThat(bankPays(prove(), "54", order.creditor())).isFalse();
        assertThat(bankPays(prove(), "55", new BankParty(order.creditor().name(), "6200000000000666")))
                .isFalse();
    }

    @Test
    void bankRefusesAChangedAmountEvenIfTheFindingsAreLeftOut() throws IOException {
        event("payment-ordered", -1).set("/amount", "5800");
        FinalityProof proof = prove();
        List<FinalityProof.Confirmation> withoutFindings = proof.confirmations().stream()
                .map(it -> new FinalityProof.Confirmation(it.statement(), "", it.inclusion()))
                .toList();

        assertThat(bankPays(proof, "58", order.creditor())).isFalse();
        assertThat(bankPays(withConfirmations(proof, withoutFindings), "58", order.creditor()))
                .isFalse();
    }

    @Test
    void bankRefusesARecordThatTheHonestWitnessesWereNotShown() throws IOException {
        List<FinalityProof.Confirmation> mixed =
                new ArrayList<>(prove().confirmations().subList(0, 3));
        event("payment-ordered", -1).set("/amount", "5800");
        FinalityProof forged = prove();
        mixed.add(forged.confirmations().getLast());

        assertThat(bankPays(withConfirmations(forged, mixed), "58", order.creditor()))
                .isFalse();
    }

    @Test
    void bankRefusesAnOrderWhoseCaseDeviatedEarlier() throws IOException {
        ((ObjectNode) records.get(event("payment-ordered", -1).leaf() - 1)).put("version", 9);

        assertThat(bankPays(prove())).isFalse();
    }

    @Test
    void bankRefusesAnOrderWhoseCaseHasAStepThatWitnessesCannotCheck() throws IOException {
        ((ArrayNode) records.get(event("payment-ordered", -1).leaf() - 1).get("transitions"))
                .addObject()
                .put("type", "unheard-of");

        assertThat(bankPays(prove())).isFalse();
    }

    @Test
    void bankRefusesMoneyThatWasCreatedOutsideTheCase() throws IOException {
        event("transfers-imported", 0).set("/transfers/0/from", "\"suspense\"");

        assertThat(bankPays(prove())).isFalse();
    }

    @Test
    void bankRefusesMoneyFromACaseThatSkippedItsApproval() throws IOException {
        Located funding = event("transfer-posted", -1);
        funding.transitions().removeIf(event -> event.path("element").asString().equals("fund-1"));

        assertThat(bankPays(prove())).isFalse();
    }

    @Test
    void bankRefusesAnOrderThatWitnessesDoNotReadAsOne() throws IOException {
        Located ordered = event("payment-ordered", -1).set("/amount", "5800");
        JsonNode hidden = records.get(ordered.leaf()).deepCopy();
        ((ObjectNode) hidden).putObject("transitions").set("0", ordered.event());
        records = Stream.concat(records.stream().limit(ordered.leaf()), Stream.of(hidden))
                .toList();

        assertThat(bankPays(prove(ordered.leaf()), "58", order.creditor())).isFalse();
    }

    @Test
    void recordedDeviationStillBlocksFinality() {
        List<ConformanceFinding> pardoned = List.of(
                new ConformanceFinding.Deviation("case", 5, "step", "reason"),
                new ConformanceFinding.Recorded("case", 6, 5, "step", "reason"));

        assertThat(FinalityProof.hasObjection(pardoned, FindingKey.of("case"), 7))
                .isTrue();
        assertThat(FinalityProof.hasObjection(pardoned, FindingKey.of("other"), 7))
                .isFalse();
    }

    @Test
    void refusedStepThatStaysOpen() {
        Located requested = event("payment-requested", 0);
        requested.event().put("type", "transfer-refused").put("reason", "invalid");

        assertThat(findingsAt(requested)).containsExactly("book-outcome");
    }

    @Test
    void lieAboutOtherMoneyDoesNotStopThePayment() throws IOException {
        event("transfer-posted", 1).set("/amount", "1");

        assertThat(bankPays(prove())).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 2", "3, 2", "4, 3", "5, 4", "7, 5", "10, 7"})
    void quorumIsTwoFPlusOneOfThreeFPlusOne(int witnesses, int quorum) {
        assertThat(ByzantineQuorum.size(witnesses)).isEqualTo(quorum);
    }
}
