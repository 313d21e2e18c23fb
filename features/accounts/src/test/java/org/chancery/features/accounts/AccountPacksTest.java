package org.chancery.features.accounts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.Principal;
import org.chancery.engine.api.bundle.FieldValidator;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.cases.PartyService;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.PackManifest;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.sla.SlaService;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.engine.fixtures.TestEngines;
import org.chancery.engine.node.EngineNode;
import org.chancery.engine.scenario.ScenarioPlayer;
import org.chancery.engine.spi.scenario.ScenarioActors;
import org.chancery.features.accounts.bank.SimulatedBank;
import org.chancery.features.attestations.OfficeService;
import org.chancery.features.attestations.SignatureService;
import org.chancery.features.registers.IssuedDocumentService;
import org.chancery.processes.ShippedPacks;
import org.chancery.processes.StandardFieldChecks;
import org.chancery.processes.scenario.PackScenarioRunner;
import org.chancery.rules.LegalClock;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the shipped packs that keep books. */
class AccountPacksTest {

    private static final Clock CLOCK = Clock.fixed(Instant.parse("2026-11-23T01:00:00Z"), ZoneOffset.UTC);
    private static final LegalClock LEGAL = LegalClock.china();
    private static final List<ServiceBundle> BUNDLES = ShippedPacks.bundlesFor("accounts", LEGAL);
    private static final Map<String, FieldValidator> CHECKS = StandardFieldChecks.all(CLOCK, LEGAL);

    /** The packs that the tested ones need. */
    private static final List<ModelFiles> NEEDED = ShippedPacks.findMissing(BUNDLES);

    private static final String SELLER_ID = "650102199003074516";
    private static final String BUYER_ID = "430102198809120125";
    private static final String CO_OWNER_ID = "51060319951120034X";
    private static final String SELLER_ACCOUNT = "6200000000000002";
    private static final String BUYER_ACCOUNT = "6200000000000001";

    @AutoClose
    private static final EngineNode NODE = startDemo();

    static Stream<Named<ModelFiles>> packs() {
        return ShippedPacks.available().stream()
                .filter(pack -> manifest(pack).modules().indexOf("accounts") == 0)
                .map(pack -> Named.of(manifest(pack).process(), pack));
    }

    private static PackManifest manifest(ModelFiles pack) {
        return pack.manifest().orElseThrow();
    }

    @ParameterizedTest
    @MethodSource("packs")
    void scenariosPassWithAWitnessAndReachEveryStepAndRule(ModelFiles pack) {
        PackScenarioRunner.assertCovered(pack);
    }

    /** Scenarios see every variable, so they cannot show what the case page reveals. */
    @Test
    void partiesOfASaleSeeOnlyTheirOwnNumbersAndOnlyTheBuyerGetsTheCertificate() {
        play("property-transfer", "co-owned-home.scenario");
        Actor seller = ScenarioActors.APPLICANT;
        Actor buyer = ScenarioActors.named("party:buyer");
        Actor coOwner = ScenarioActors.named("party:coowner");
        String sale = NODE.cases().list(buyer, "", 0, 1).getFirst().number();

        assertThat(visibleTo(seller, sale))
                .contains(SELLER_ID, SELLER_ACCOUNT)
                .doesNotContain(BUYER_ID, BUYER_ACCOUNT, CO_OWNER_ID);
        assertThat(visibleTo(buyer, sale))
                .contains(BUYER_ID, "1318400")
                .doesNotContain(SELLER_ID, SELLER_ACCOUNT, CO_OWNER_ID);
        assertThat(visibleTo(coOwner, sale))
                .contains(CO_OWNER_ID)
                .doesNotContain(SELLER_ID, SELLER_ACCOUNT, BUYER_ID, BUYER_ACCOUNT);
        assertThat(publicRecords()).doesNotContain(SELLER_ID, SELLER_ACCOUNT, BUYER_ID, BUYER_ACCOUNT, "刘示例");

        SignatureService signatures = NODE.service(SignatureService.class);
        assertThat(signatures.get(buyer, sale, 1).text())
                .contains("马示例", "刘示例", "650102001001GB00002W00000000", "1,280,000.00 (壹佰贰拾捌万元整)")
                .doesNotContain(SELLER_ID, SELLER_ACCOUNT, BUYER_ID);
        assertThat(signatures.get(coOwner, sale, 1).text())
                .isEqualTo(signatures.get(buyer, sale, 1).text())
                .doesNotContain(BUYER_ACCOUNT, CO_OWNER_ID);

        IssuedDocumentService documents = NODE.service(IssuedDocumentService.class);
        String code = documents.list(buyer, sale).getFirst().code();
        assertThat(documents.get(buyer, code).fields().toString()).contains("刘示例");
        assertThat(documents.listOwn(buyer, 0, 10))
                .extracting(own -> own.document().code())
                .containsExactly(code);
        assertThat(documents.listOwn(seller, 0, 10))
                .extracting(own -> own.document().code())
                .hasSize(1)
                .doesNotContain(code);
        for (Actor other : List.of(seller, coOwner)) {
            assertThat(documents.list(other, sale)).isEmpty();
            assertThatThrownBy(() -> documents.get(other, code)).isInstanceOf(EngineException.NotFound.class);
        }
    }

    @Test
    void onlyTheSignersOwnTaskIsCompletedByTheirSignature() {
        Map<String, String> scenarios =
                new HashMap<>(ShippedPacks.files("property-transfer").filterBySuffix(ModelFiles.SCENARIO));
        String sale = scenarios.get("co-owned-home.scenario").replace("GB00002", "GB00079");
        scenarios.put("signing.scenario", sale.substring(0, sale.indexOf("party buyer signs")));
        Function<String, Actor> actors = name -> withSuffix(ScenarioActors.named(name), "-signing");
        new ScenarioPlayer(NODE, NODE.processEngine(), NODE.ledger(), CLOCK)
                .play("property-transfer", scenarios, "signing.scenario", 3, actors);
        Actor buyer = actors.apply("party:buyer");
        String number = NODE.cases().list(buyer, "", 0, 1).getFirst().number();
        SignatureService signatures = NODE.service(SignatureService.class);

        assertThat(signatures.findSigningTask(buyer, number, "contract"))
                .contains(NODE.tasks().inbox(buyer, number).getFirst().id());
        assertThat(signatures.findSigningTask(buyer, number, "other")).isEmpty();
        assertThat(signatures.findSigningTask(actors.apply("party:coowner"), number, "contract"))
                .isEmpty();
    }

    @Test
    void saleWaitsForThePaymentAndNotForAnOptionalWithdrawal() {
        Map<String, String> scenarios =
                new HashMap<>(ShippedPacks.files("property-transfer").filterBySuffix(ModelFiles.SCENARIO));
        String sale = scenarios.get("co-owned-home.scenario").replace("GB00002", "GB00077");
        scenarios.put("unpaid.scenario", sale.substring(0, sale.indexOf("the payment for")));
        new ScenarioPlayer(NODE, NODE.processEngine(), NODE.ledger(), CLOCK)
                .play("property-transfer", scenarios, "unpaid.scenario", 2, AccountPacksTest::otherPerson);
        Actor buyer = otherPerson("party:buyer");
        String number = NODE.cases().list(buyer, "", 0, 1).getFirst().number();

        // The office seals the contract in the background.
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(NODE.tasks().inbox(buyer, number))
                        .extracting(UserTaskService.Task::element)
                        .containsExactly("withdrawAsBuyer"));
        assertThat(NODE.service(SlaService.class)
                        .waitState(buyer, number)
                        .orElseThrow()
                        .element())
                .isEqualTo("deposit");
        PaymentService payments = NODE.service(PaymentService.class);
        assertThat(payments.list(buyer, number)).hasSize(1);
        assertThat(payments.list(otherPerson("party:coowner"), number))
                .as("only the buyer is asked to pay")
                .isEmpty();
    }

    @Test
    void buyerSignsAFullContractAndIsInvitedWithTheAddress() {
        Map<String, String> scenarios =
                new HashMap<>(ShippedPacks.files("property-transfer").filterBySuffix(ModelFiles.SCENARIO));
        String sale = scenarios.get("two-mortgages.scenario").replace("GB00003", "GB00078");
        scenarios.put("invited.scenario", sale.substring(0, sale.indexOf("party buyer joins")));
        Function<String, Actor> actors = name -> withSuffix(ScenarioActors.named(name), "-mortgaged");
        Actor seller = withSuffix(ScenarioActors.APPLICANT, "-mortgaged");
        Actor buyer = actors.apply("party:buyer");
        ScenarioPlayer player = new ScenarioPlayer(NODE, NODE.processEngine(), NODE.ledger(), CLOCK);

        player.play("property-transfer", scenarios, "two-mortgages.scenario", 1, actors);

        String sold = NODE.cases().list(buyer, "", 0, 1).getFirst().number();
        assertThat(NODE.service(SignatureService.class).get(buyer, sold, 1).text())
                .contains("\n12. Effect.", "示范路88号", "120.5", "示例住房银行", "900,000.00", "612,345.67")
                .contains("Co-owners who sell too: –", "Last day of the land use right: 2090-06-30");
        IssuedDocumentService documents = NODE.service(IssuedDocumentService.class);
        assertThat(documents.list(buyer, sold))
                .map(document -> documents.get(buyer, document.code()).fields().toString())
                .hasSize(2)
                .anyMatch(fields -> fields.contains("示例住房银行"));

        player.play("property-transfer", scenarios, "invited.scenario", 1, actors);

        String offered = NODE.cases().list(seller, "", 0, 100).stream()
                .filter(summary -> summary.ended().isEmpty())
                .findFirst()
                .orElseThrow()
                .number();
        PartyService parties = NODE.service(PartyService.class);
        List<PartyService.Party> invited = parties.list(seller, offered);
        assertThat(invited).extracting(PartyService.Party::name).containsExactly("buyer");
        assertThat(parties.preview(
                                buyer, offered, invited.getFirst().invitation().orElseThrow())
                        .details())
                .extracting(PartyService.Detail::value)
                .contains("示范路88号");
    }

    @Test
    void bidderDoesNotSeeHowManyOthersHaveBid() {
        play("public-tender", "sealed-bids.scenario");
        Actor bidder = new Actor(
                Principal.companyId("91430100MA4TB00004"), Actor.PUBLIC, ScenarioActors.APPLICANT.roles(), Set.of());
        String bid = NODE.cases().list(bidder, "", 0, 100).stream()
                .filter(summary -> summary.service().equals("tender-bid"))
                .findFirst()
                .orElseThrow()
                .number();

        String disclosed =
                "\"name\":\"(%s)\"[^}]*\"value\""; // a receipt names every variable, but may withhold its value
        assertThat(visibleTo(bidder, bid))
                .containsPattern(disclosed.formatted("bidHash"))
                .doesNotContainPattern(disclosed.formatted("bidCount|pendingBids|newCount|newPending"));
    }

    /** Keeps a test's cases out of the other tests' lists. */
    private static Actor otherPerson(String name) {
        return withSuffix(ScenarioActors.named(name), "-other");
    }

    private static Actor withSuffix(Actor usual, String suffix) {
        return new Actor(usual.personId() + suffix, usual.organisation(), usual.roles(), usual.groups());
    }

    private static void play(String pack, String scenario) {
        new ScenarioPlayer(NODE, NODE.processEngine(), NODE.ledger(), CLOCK)
                .play(
                        pack,
                        ShippedPacks.files(pack).filterBySuffix(ModelFiles.SCENARIO),
                        scenario,
                        1,
                        ScenarioActors::named);
    }

    /** Starts a node with the packs and their demo data. It lists those that they need last. */
    private static EngineNode startDemo() {
        List<ServiceBundle> services = Stream.concat(
                        BUNDLES.stream(), NEEDED.stream().map(pack -> ShippedPacks.bundle(pack, LEGAL)))
                .map(ShippedPacks::withDemoData)
                .toList();
        EngineConfig config =
                new EngineConfig("engine-1", new EngineConfig.Database.Memory(), CLOCK, services, CHECKS, false);
        EngineNode engine = TestEngines.start(config);
        engine.service(OfficeService.class).configure(OfficeService.Settings.builtIn("https://office.example"));
        SimulatedBank bank = new SimulatedBank(CLOCK, order -> true, Optional.empty());
        engine.register(SimulatedBankService.class, shard -> () -> bank);
        return engine;
    }

    /** Returns the case page, its history, its receipts and its payments as one text. */
    private static String visibleTo(Actor actor, String number) {
        List<CaseService.Step> history = NODE.cases().auditTrail(actor, number);
        List<String> receipts = history.stream()
                .map(CaseService.Step::leaf)
                .distinct()
                .map(leaf -> NODE.cases().receipt(actor, number, leaf).text())
                .toList();
        return List.of(
                        NODE.cases().view(actor, number),
                        history,
                        receipts,
                        NODE.service(PaymentService.class).list(actor, number))
                .toString();
    }

    private static String publicRecords() {
        return LongStream.range(0, NODE.ledger().head().size())
                .mapToObj(leaf -> new String(NODE.ledger().record(leaf), StandardCharsets.UTF_8))
                .collect(Collectors.joining());
    }
}
