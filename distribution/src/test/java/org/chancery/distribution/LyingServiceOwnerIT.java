package org.chancery.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.fixtures.ValidatingMember;
import org.chancery.engine.gate.ForgedRecord;
import org.chancery.engine.rowimage.RowImage.Change;
import org.chancery.engine.workbench.OfflineWorkbench;
import org.chancery.features.exchange.Endpoint;
import org.chancery.ledger.Violation.Rule;
import org.chancery.processes.ShippedPacks;
import org.chancery.processes.scenario.PackScenarioRunner;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The organisation that executes the sale of a home lies about its registers and its escrow, whose custodians belong to
 * another (I14). Each lie starts from the next record of an honest scenario, which must then still be accepted.
 */
@Tag(Suite.FAULTS)
class LyingServiceOwnerIT {
    private static final String LIAR = "agency";
    private static final Map<String, Set<String>> MEMBERS = Map.of(
            "portal",
            Set.of("public", "staff", "court", "office", "tax", "bank", "regulator"),
            "registry",
            Set.of("land", "archive", "fin"),
            "observer",
            Set.of("observer"),
            LIAR,
            Set.of("agency", "service:property-transfer"));

    private ValidatingMember member;
    private Object earlierPayment;

    @Test
    void noLieAboutRegistersOrMoneyIsAccepted(@TempDir Path directory) {
        Map<String, String> files =
                new HashMap<>(ShippedPacks.files("property-transfer").texts());
        files.keySet()
                .removeIf(
                        name -> name.endsWith(ModelFiles.SCENARIO) && !name.matches(".*(acceptance|usual)\\.scenario"));
        ModelFiles pack = ModelFiles.of(files);
        try (OfflineWorkbench workbench = PackScenarioRunner.newWorkbench(pack)) {
            assertThat(workbench.test(pack, Locale.ENGLISH, _ -> {}).results())
                    .singleElement()
                    .satisfies(result -> assertThat(result.failure()).isEmpty());
            try (ValidatingMember opened = new ValidatingMember(workbench.ledger(), 0, directory, MEMBERS)) {
                member = opened;
                lieAboutALoad(member.followUntil("entries-loaded"));
                lieAboutAStatement(member.followUntil("statement-imported"));
                lieAboutAReceipt(member.followUntil("payment-received"));
                lieAboutATitle(member.followUntil("entry-written"));
                lieAboutAnEndpoint(member.followUntil("payment-ordered"));
                lieAboutAnOrder(member.followUntil("payment-ordered"));
                member.follow();
            }
        }
    }

    /** Even the user's organisation signs each lie, because it compares no such rows. */
    private void assertRejected(ForgedRecord lie, Rule rule, String detail) {
        assertThat(member.validate(member.sign(lie, LIAR, member.findUsersMember(lie))))
                .hasValueSatisfying(violation -> {
                    assertThat(violation.detail()).contains(detail);
                    assertThat(violation.rule()).isEqualTo(rule);
                });
    }

    private void lieAboutALoad(ForgedRecord load) {
        assertRejected(load, Rule.AUTHORITY, "belongs to");
        assertRejected(
                load.withoutRows("CH_REGISTER_LOAD").withoutRows("CH_REGISTER_BATCH"),
                Rule.AUTHORITY,
                "only its custodian");
    }

    private void lieAboutAStatement(ForgedRecord statement) {
        assertRejected(statement, Rule.AUTHORITY, "CH_BANK_STATEMENT belongs to");
        assertRejected(statement.withoutRows("CH_BANK_STATEMENT"), Rule.AUTHORITY, "only its custodian");
        assertRejected(
                statement
                        .withoutRows("CH_BANK_STATEMENT")
                        .withoutRows("CH_BOOK_TRANSFER")
                        .replace("statement-imported", "changed"),
                Rule.AUTHORITY,
                "only its custodian");
    }

    private void lieAboutAReceipt(ForgedRecord receipt) {
        earlierPayment =
                receipt.opened().images("CH_PAYMENT").findFirst().orElseThrow().key()[0];
        assertRejected(
                receipt.withColumn("CH_PAYMENT", "STATE_", _ -> "ORDERED"), Rule.ROWS, "turns a request into an order");
        assertRejected(receipt.withColumn("CH_BOOK_STEP", "PAYER_", _ -> "{}"), Rule.AUTHORITY, "only its custodian");
        assertRejected(receipt.withoutRows("CH_BANK_ENTRY"), Rule.ROWS, "does not take the bank's entry");
        assertRejected(
                receipt.withColumn("CH_BOOK_BALANCE", "RECEIVED_", sum -> (Long) sum + 1),
                Rule.ROWS,
                "balances differ");
        assertRejected(
                receipt.withColumn("CH_BOOK_TRANSFER", "AMOUNT_", sum -> (Long) sum + 1),
                Rule.ROWS,
                "no event states its transfer");
        assertRejected(receipt.withoutRows("CH_BOOK_TRANSFER"), Rule.ROWS, "does not post a transfer");
    }

    private void lieAboutATitle(ForgedRecord title) {
        assertRejected(
                title.withColumn("CH_REGISTER_ENTRY", "DOCUMENT_", text -> text + " "),
                Rule.ROWS,
                "no event states its entry");
        assertRejected(
                title.withColumn("CH_REGISTER_ENTRY", "CLOSED_", closed -> 1 - (Long) closed),
                Rule.ROWS,
                "no event states its entry");
        assertRejected(title.withoutRows("CH_REGISTER_ENTRY"), Rule.ROWS, "does not store an entry");
        assertRejected(title.withoutRows("CH_REGISTER_INDEX"), Rule.ROWS, "index differs");
        assertRejected(
                title.withRow(ForgedRecord.row(
                        Change.UPDATE, "CH_REGISTER_DECLARATION", Map.of("NAME_", "land-rights", "PROCESSES_", "own"))),
                Rule.SHARED_CHANGE,
                "what a release has deployed");
    }

    private void lieAboutAnEndpoint(ForgedRecord any) {
        Function<String, ForgedRecord> bankNamed = name -> any.withRow(ForgedRecord.row(
                Change.INSERT,
                "CH_ENDPOINT",
                Map.of(
                        "NAME_",
                        "own",
                        "ACTIVE_",
                        JsonCodec.write(Endpoint.named(name)),
                        "ACCOUNT_",
                        "",
                        "PROPOSED_",
                        "",
                        "PROPOSER_",
                        "")));
        assertRejected(
                any.withRow(ForgedRecord.row(
                        Change.INSERT,
                        "CH_FEED_TOTAL",
                        Map.of("FEED_", "invoices", "GROUP_", "x", "POSITION_", "x", "HASH_", "x", "TOTALS_", "{}"))),
                Rule.AUTHORITY,
                "another organisation's feed");
        assertRejected(bankNamed.apply("own"), Rule.APPROVAL, "approve endpoint own");
        assertRejected(bankNamed.apply("../voter-2/keys/member"), Rule.ROWS, "two names");
    }

    private void lieAboutAnOrder(ForgedRecord order) {
        assertRejected(
                order.withColumn("CH_PAYMENT", "AMOUNT_", sum -> (Long) sum + 1),
                Rule.ROWS,
                "no event states its payment");
        assertRejected(
                order.withRow(
                        ForgedRecord.row(Change.UPDATE, "CH_PAYMENT", Map.of("ID_", earlierPayment, "PARTY_", "{}"))),
                Rule.ROWS,
                "it alters a payment");
    }
}
