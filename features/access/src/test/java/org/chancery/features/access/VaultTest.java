package org.chancery.features.access;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.features.access.AccessTest.assertCode;
import static org.chancery.features.access.AllowancePack.TREATMENT;

import java.nio.file.Path;
import java.time.Clock;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.EachDatabase;
import org.chancery.engine.LicenceNodeFixture;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.crypto.AesGcm;
import org.chancery.engine.api.document.DocumentService;
import org.chancery.engine.api.erasure.ErasureService;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.fixtures.InMemorySubjectKeyStore;
import org.chancery.engine.node.EngineNode;
import org.chancery.engine.spi.scenario.ScenarioActors;
import org.chancery.features.access.VaultService.Envelope;
import org.chancery.features.access.VaultService.Grant;
import org.chancery.features.access.VaultService.Request;
import org.chancery.features.access.engine.VaultOperatorFixture;
import org.chancery.ledger.Leaf;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Uses vaults on a gated node, with random bytes for what a browser encrypts. The pack's scenarios cover expiry. */
@EachDatabase
class VaultTest {

    private static final String REGISTER = "health-vault";
    private static final byte[] NO_FILE = {};
    private static final Actor DOCTOR = ScenarioActors.named("hospital");
    private static final Actor COLLEAGUE = ScenarioActors.named("hospital#2");
    private static final Actor CHIEF = new Actor("p-chief", "hospital", Set.of(Role.SUPERVISOR), Set.of());

    private static final AtomicInteger SERIALS = new AtomicInteger();
    private static InMemoryLedger ledger;
    private static InMemorySubjectKeyStore keys;
    private static EngineConfig config;
    private static EngineNode engine;

    private final String identifier = AllowancePack.identityNumber(SERIALS.incrementAndGet());
    private final Actor owner = AllowancePack.createCitizen(engine, identifier);
    private final String publicKey = newPublicKey();

    @BeforeAll
    static void start(@TempDir Path directory) {
        ledger = new InMemoryLedger();
        keys = new InMemorySubjectKeyStore();
        config = AllowancePack.config("engine-1", directory, Clock.systemUTC());
        engine = (EngineNode) EngineNode.start(config, ledger, keys);
        vaults().registerDepartmentKey(DOCTOR, newPublicKey());
    }

    @AfterAll
    static void stop() {
        try (EngineNode closing = engine) {
            LicenceNodeFixture.assertMatchesLedger(closing);
            assertThat(EngineNode.checkConformance(ledger, Locale.ENGLISH, Clock.systemUTC())
                            .findings())
                    .isEmpty();
        }
    }

    @BeforeEach
    void createVault() {
        vaults().create(owner, publicKey);
    }

    @Test
    void departmentGetsItsOwnKeysForTheSharedSectionsUntilTheWithdrawal() {
        byte[] file = AesGcm.randomBytes(100);
        Envelope allergies = store("allergies", file);
        Envelope psychiatry = store("psychiatry", file);
        Grant grant = newGrant("allergies", allergies);
        String consent = vaults().grant(owner, grant);
        Request both = request("allergies", "psychiatry");

        VaultService.Answer answer = vaults().request(DOCTOR, both);

        assertThat(answer.refused()).isEqualTo(Map.of("psychiatry", "not-shared"));
        assertThat(answer.items())
                .extracting(shared -> shared.item().envelope().sealedKey())
                .containsExactly(grant.sealedKeys().get(allergies.id()));
        assertThat(vaults().requestFile(DOCTOR, both, allergies.id())).isEqualTo(file);
        assertCode("access.consent-ended", () -> vaults().requestFile(DOCTOR, both, psychiatry.id()));
        assertCode("access.purpose", () -> vaults().request(ScenarioActors.named("amr"), both));

        engine.service(ConsentService.class).withdraw(owner, consent);

        assertThat(vaults().request(DOCTOR, both).items()).isEmpty();
        assertCode("access.consent-ended", () -> vaults().requestFile(DOCTOR, both, allergies.id()));
    }

    @Test
    void approverCannotDeliverAFileThatTheyAttachedThemselves() {
        String number = requestRecord();
        attach(COLLEAGUE, number, "forged");
        prepareRecord(number);

        assertCode("vault.own-file", () -> complete(COLLEAGUE, number, Map.of("approval", "seal")));
        assertThat(vaults().listDeliveries(owner)).isEmpty();
    }

    @Test
    void fileThatIsReplacedDuringItsApprovalIsNotDelivered() {
        String number = requestRecord();
        attach(DOCTOR, number, "genuine");
        prepareRecord(number);
        attach(DOCTOR, number, "forged");

        assertCode("vault.file-replaced", () -> complete(COLLEAGUE, number, Map.of("approval", "seal")));
        assertThat(vaults().listDeliveries(owner)).isEmpty();
    }

    @Test
    void patientCannotHaveTheirOwnFileSealed() {
        String number = requestRecord();
        attach(owner, number, "forged");

        assertCode("document.missing", () -> prepareRecord(number));
    }

    private String requestRecord() {
        Map<String, Object> application =
                Map.of("applicantName", "Citizen", "citizenId", identifier, "wanted", "A report", "agreed", true);
        return engine.cases().start(owner, "record-delivery", application, random(16));
    }

    private static void attach(Actor user, String number, String text) {
        engine.service(DocumentService.class).attach(user, number, "report.pdf", ("%PDF-" + text).getBytes(UTF_8));
    }

    private static void prepareRecord(String number) {
        complete(DOCTOR, number, Map.of("finding", "found", "section", "reports", "recordFile", "report.pdf"));
    }

    private static void complete(Actor clerk, String number, Map<String, Object> values) {
        String task = engine.tasks().inbox(clerk, number).getFirst().id();
        engine.tasks().claim(clerk, task);
        engine.tasks().complete(clerk, task, values);
    }

    @Test
    void everyReadOfAFileIsInTheTracker() {
        Envelope item = store("reports", AesGcm.randomBytes(100));
        vaults().grant(owner, newGrant("reports", item));

        vaults().requestFile(DOCTOR, request("reports"), item.id());
        vaults().requestFile(DOCTOR, request("reports"), item.id());

        assertThat(engine.service(TrackerService.class).list(owner))
                .filteredOn(TrackerEntry::disclosed)
                .hasSize(2);
    }

    @Test
    void anotherCitizenCannotReadRemoveOrShareAnItem() {
        Envelope item = store("allergies", AesGcm.randomBytes(100));
        Actor other = AllowancePack.createCitizen(engine, AllowancePack.identityNumber(SERIALS.incrementAndGet()));
        assertThat(vaults().find(other)).isEmpty();
        vaults().create(other, publicKey);

        assertThatThrownBy(() -> vaults().readFile(other, item.id())).isInstanceOf(EngineException.NotFound.class);
        assertCode("vault.changed", () -> vaults().remove(other, item.id()));
        assertCode("vault.nothing-to-share", () -> vaults().grant(other, newGrant("allergies", item)));
        assertCode("role-required", () -> vaults().request(other, request("allergies")));
        assertCode("access.unverified", () -> vaults().create(ScenarioActors.APPLICANT, publicKey));
        assertCode("vault.exists", () -> vaults().create(owner, newPublicKey()));
    }

    @Test
    void grantCarriesTheKeysOfExactlyItsSections() {
        Envelope allergies = store("allergies", NO_FILE);
        Envelope psychiatry = store("psychiatry", NO_FILE);

        assertCode("vault.changed", () -> vaults().grant(owner, newGrant("allergies", allergies, psychiatry)));
        assertCode("vault.changed", () -> vaults().grant(owner, newGrant("allergies")));
        assertCode(
                "access.consent-purpose",
                () -> engine.service(ConsentService.class)
                        .give(owner, REGISTER, TREATMENT, "hospital", Set.of("allergies"), 1));
    }

    @Test
    void removedItemLeavesItsGrants() {
        Envelope item = store("allergies", NO_FILE);
        vaults().grant(owner, newGrant("allergies", item));

        vaults().remove(owner, item.id());

        assertThat(vaults().request(DOCTOR, request("allergies")).items()).isEmpty();
    }

    @Test
    void onlyASupervisorReplacesTheDepartmentsKeyWhichEndsEarlierGrants() {
        Grant grant = newGrant("allergies", store("allergies", NO_FILE));
        vaults().grant(owner, grant);
        assertCode("vault.key-exists", () -> vaults().registerDepartmentKey(DOCTOR, newPublicKey()));
        assertCode("vault.no-purpose", () -> vaults().registerDepartmentKey(ScenarioActors.named("amr"), publicKey));

        vaults().registerDepartmentKey(CHIEF, newPublicKey());

        assertThat(vaults().request(DOCTOR, request("allergies")).items()).isEmpty();
        assertCode("vault.changed", () -> vaults().grant(owner, grant));
    }

    @Test
    void invalidItemWritesNothing() {
        engine.runBackgroundTasks(); // records the state root that is pending from other tests
        long size = ledger.head().size();
        byte[] file = new byte[100];

        assertCode("vault.too-large", () -> store("reports", new byte[VaultService.MAX_FILE_BYTES + 1]));
        assertCode("vault.choose-section", () -> store("citizenId", file));
        assertCode("vault.changed", () -> vaults().store(owner, newPublicKey(), newEnvelope("reports", 64), file));
        assertCode("vault.malformed", () -> vaults().store(owner, publicKey, newEnvelope("reports", 3_151), file));

        assertThat(ledger.head().size()).isEqualTo(size);
    }

    @Test
    void fullVaultCanBeSharedAndTheRateOfChangesIsLimited() {
        Envelope[] items = Stream.generate(() -> newEnvelope("reports", 3_150))
                .limit(VaultService.MAX_ITEMS)
                .toArray(Envelope[]::new);
        Stream.of(items).forEach(item -> vaults().store(owner, publicKey, item, NO_FILE));

        assertCode("vault.full", () -> store("reports", NO_FILE));
        vaults().grant(owner, newGrant("reports", items));
        assertThat(vaults().request(DOCTOR, request("reports")).items()).hasSize(items.length);

        vaults().remove(owner, items[0].id());
        assertCode("access.rate-limited", () -> {
            for (int round = 0; round < 60; round++) {
                vaults().remove(owner, store("reports", NO_FILE).id());
            }
        });
    }

    @Test
    void recordsNameNeitherTheOwnerNorTheSection() {
        engine.runBackgroundTasks(); // records the state root that is pending from other tests
        long size = ledger.head().size();

        vaults().grant(owner, newGrant("psychiatry", store("psychiatry", AesGcm.randomBytes(100))));
        vaults().erase(owner);

        assertThat(ledger.leaves(size, ledger.head().size()))
                .hasSize(5)
                .allSatisfy(leaf -> assertThat(describe(leaf))
                        .doesNotContain(owner.personId(), identifier, "psychiatry", publicKey));
    }

    @Test
    void fileSurvivesARestartButNoCopyOfTheLedgerOpensAfterErasure() {
        byte[] file = AesGcm.randomBytes((1 << 20) + 1);
        Envelope item = store("reports", file);
        vaults().grant(owner, newGrant("reports", item));
        engine.close();
        engine = (EngineNode) EngineNode.start(config, ledger, keys);
        VaultOperatorFixture operator = new VaultOperatorFixture(engine);
        assertThat(vaults().readFile(owner, item.id())).isEqualTo(file);
        List<String> stored = List.of(item.summary(), item.sealedKey(), new String(file, 0, 32, ISO_8859_1));
        assertThat(stored).allMatch(operator.readVault(owner.personId(), identifier)::contains);

        vaults().erase(owner);

        assertThat(stored)
                .noneMatch((operator.readRecords() + operator.readVault(owner.personId(), identifier))::contains);
        assertThat(vaults().find(owner)).isEmpty();
        assertThat(engine.service(ConsentService.class).list(owner)).isEmpty();
        assertCode("vault.absent", () -> vaults().erase(owner));
        vaults().create(owner, publicKey);
        assertThat(vaults().find(owner).orElseThrow().items()).isEmpty();
    }

    @Test
    void erasingAndRemovingNeedAFreshSecondFactor() {
        Envelope item = store("allergies", NO_FILE);

        assertCode(Actor.SECOND_FACTOR_REQUIRED, () -> vaults().remove(owner.withoutSecondFactor(), item.id()));
        assertCode(Actor.SECOND_FACTOR_REQUIRED, () -> vaults().erase(owner.withoutSecondFactor()));
    }

    @ParameterizedTest
    @CsvSource({
        "item, access.unverified",
        "vault, access.unverified",
        "account, identity.lowered",
        "person, identity.lowered"
    })
    void mailboxAloneDestroysNothing(String target, String code) {
        String citizenId = AllowancePack.identityNumber(SERIALS.incrementAndGet());
        Actor holder = AllowancePack.registerCitizen(engine, citizenId);
        String person = holder.personId();
        Envelope item = newEnvelope("allergies", 64);
        vaults().create(holder, publicKey);
        vaults().store(holder, publicKey, item, NO_FILE);
        String number = engine.cases().start(holder, "block", Map.of("number", "1", "citizenId", citizenId), "key");

        AllowancePack.recoverByMail(engine, holder);

        assertCode(code, () -> {
            switch (target) {
                case "item" -> vaults().remove(holder, item.id());
                case "vault" -> vaults().erase(holder);
                case "account" -> engine.accounts().erase(holder, person);
                default ->
                    engine.erasures().request(holder, number, person, ErasureService.LegalBasis.PERSON_REQUEST, false);
            }
        });
    }

    @Test
    void certificateIsOnlyForTheOwner() {
        vaults().erase(owner);
        String id = vaults().listErasures(owner).getFirst().id();

        assertThat(keys.isErased(
                        vaults().listErasures(owner).getFirst().target().subject()))
                .isTrue();
        assertThatThrownBy(() -> vaults().certificate(ScenarioActors.APPLICANT, id))
                .isInstanceOf(EngineException.NotFound.class);
    }

    @Test
    void erasingThePersonAlsoEndsTheirVault() {
        vaults().grant(owner, newGrant("allergies", store("allergies", NO_FILE)));

        keys.erase(owner.personId());

        assertThat(vaults().find(owner)).isEmpty();
        assertThat(vaults().request(DOCTOR, request("allergies")).items()).isEmpty();
        assertCode("access.unverified", () -> vaults().create(owner, publicKey));
    }

    private static String describe(Leaf leaf) {
        return new String(engine.ledger().record(leaf), UTF_8)
                + new VaultOperatorFixture(engine)
                        .decrypt(leaf)
                        .map(part -> part.actor()
                                + part.images().stream()
                                        .flatMap(image -> Stream.of(image.values()))
                                        .toList()
                                        .toString())
                        .orElseThrow();
    }

    private Envelope store(String section, byte[] file) {
        Envelope envelope = newEnvelope(section, 64);
        vaults().store(owner, publicKey, envelope, file);
        return envelope;
    }

    static Envelope newEnvelope(String section, int summaryBytes) {
        return new Envelope(random(16), REGISTER, section, random(summaryBytes), random(113));
    }

    private static Grant newGrant(String section, Envelope... items) {
        return new Grant(
                REGISTER,
                TREATMENT,
                "hospital",
                Set.of(section),
                30,
                vaults().findDepartmentKey(DOCTOR, "hospital").orElseThrow(),
                Stream.of(items).collect(Collectors.toMap(Envelope::id, item -> random(113))));
    }

    private Request request(String... sections) {
        return new Request(REGISTER, TREATMENT, identifier, Set.of(sections));
    }

    static String newPublicKey() {
        return "B" + random(65).substring(1);
    }

    static String random(int bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(AesGcm.randomBytes(bytes));
    }

    private static VaultService vaults() {
        return engine.service(VaultService.class);
    }
}
