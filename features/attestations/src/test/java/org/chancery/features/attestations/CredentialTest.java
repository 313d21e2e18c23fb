package org.chancery.features.attestations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.chancery.features.attestations.AttestationNodeFixture.CLERK;
import static org.chancery.features.attestations.AttestationNodeFixture.assertRefused;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.engine.EachDatabase;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.features.attestations.engine.CredentialWriteService;
import org.chancery.features.attestations.engine.CredentialWriteService.Place;
import org.chancery.features.attestations.engine.CredentialWriteService.Reservation;
import org.chancery.features.attestations.pki.Seal;
import org.chancery.features.attestations.token.Credential;
import org.chancery.features.attestations.token.Jwt;
import org.chancery.features.attestations.token.Refusal;
import org.chancery.features.attestations.token.StatusList;
import org.chancery.features.registers.IssuedDocumentService;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Issues credentials from a register, and accepts them and another issuer's in a form. */
@EachDatabase
class CredentialTest {

    private static AttestationNodeFixture node;

    @BeforeAll
    static void start(@TempDir Path directory) {
        node = new AttestationNodeFixture(directory);
    }

    @AfterAll
    static void checkAndStop() {
        node.close();
    }

    private final Actor holder = AttestationNodeFixture.newCitizen();
    private final String chip = UUID.randomUUID().toString();
    private final SimulatedDevice wallet = new SimulatedDevice(chip);
    private final CredentialService credentials = node.engine.service(CredentialService.class);
    private final PresentationService presentations = node.engine.service(PresentationService.class);

    private String collect() {
        return wallet.collect(
                credentials, credentials.offer(holder, DogPack.issueLicence(node.engine, holder, chip)), Instant.now());
    }

    private void present(String credential) {
        PresentationService.Request request =
                presentations.request(holder, DogPack.LICENCE, List.of("breed", "keeper"));
        presentations.accept(
                request.state(), wallet.present(credential, request.clientId(), request.nonce(), Instant.now()));
    }

    private String visitPark() {
        return DogPack.start(node.engine, holder, "park", Map.of());
    }

    private Map<String, Object> shownToClerk(String number) {
        return node.engine
                .tasks()
                .open(CLERK, node.engine.tasks().inbox(CLERK, number).getFirst().id())
                .values();
    }

    private void change(String service, boolean suspended) {
        DogPack.start(node.engine, holder, service, Map.of("chip", chip, "suspended", suspended));
    }

    @Test
    void presentationGivesOneCaseTheClaimsThatWereAskedFor() {
        assertRefused("presentation.absent", this::visitPark);

        present(collect());

        assertThat(presentations
                        .findUnused(holder, DogPack.LICENCE)
                        .orElseThrow()
                        .claims())
                .containsOnlyKeys("breed", "keeper");
        assertRefused(
                "presentation.absent",
                () -> DogPack.start(node.engine, AttestationNodeFixture.newCitizen(), "park", Map.of()));
        assertThat(shownToClerk(visitPark()))
                .containsEntry("shownBreed", "Beagle")
                .containsEntry("shownKeeper", DogPack.KEEPER)
                .containsEntry("source", "self");
        assertRefused("presentation.absent", this::visitPark);
    }

    @Test
    void statusFollowsTheRegisterAtOnce() {
        String credential = collect();
        present(credential);
        String number = visitPark();

        change("suspend", true);
        assertRefused("refusal.suspended", () -> present(credential));
        change("suspend", false);
        present(credential);
        change("revoke", false);

        assertRefused("refusal.revoked", () -> present(credential));
        assertRefused("refusal.revoked", () -> DogPack.completeTask(node.engine, CLERK, number));
    }

    private Optional<Refusal> publishedStatus(String credential) {
        JsonNode reference =
                Jwt.parse(credential.split("~")[0], Credential.FORMAT).claims().at("/status/status_list");
        return StatusList.verify(
                        credentials.statusList(0),
                        presentations.listIssuers().getFirst(),
                        reference.path("uri").asString(),
                        Instant.now())
                .orElseThrow()
                .findProblem(reference.path("idx").asInt());
    }

    @Test
    void publishedListFollowsOnlyCommittedChanges() {
        String credential = collect();
        present(credential);
        assertThat(publishedStatus(credential)).isEmpty();

        assertRefused("refusal.revoked", () -> change("mistake", false));
        assertThat(publishedStatus(credential)).isEmpty();
        change("suspend", true);
        assertThat(publishedStatus(credential)).contains(Refusal.SUSPENDED);
        change("revoke", false);
        assertThat(publishedStatus(credential)).contains(Refusal.REVOKED);
    }

    @Test
    void answerThroughTheBrowserReachesOnlyTheUserWhoAsked() {
        Actor attacker = AttestationNodeFixture.newCitizen();
        PresentationService.Request request = presentations.request(attacker, DogPack.LICENCE, List.of("keeper"), true);
        String answer = wallet.present(collect(), request.clientId(), request.nonce(), Instant.now());

        assertRefused("presentation.other-user", () -> presentations.acceptRedirect(holder, request.state(), answer));
        assertRefused("presentation.other-user", () -> presentations.accept(request.state(), answer));
        assertThat(presentations.findUnused(attacker, DogPack.LICENCE)).isEmpty();
    }

    @Test
    void onlyTheHolderGetsAnOfferAndItWorksOnce() {
        String code = DogPack.issueLicence(node.engine, holder, chip);
        assertThatThrownBy(() -> credentials.offer(CLERK, code)).isInstanceOf(EngineException.NotFound.class);
        CredentialService.Offer offer = credentials.offer(holder, code);

        String token = credentials.redeem(offer.code());

        assertRefused("credential.invalid-grant", () -> credentials.redeem(offer.code()));
        assertRefused("credential.invalid-grant", () -> credentials.redeem(token));
        assertRefused("credential.invalid-grant", () -> credentials.redeem(""));
        assertRefused("credential.invalid-token", () -> credentials.issue(offer.code(), offer.type(), ""));
    }

    @Test
    void documentThatIsRevokedDuringCollectionIsNotIssued() {
        CredentialService.Offer offer = credentials.offer(holder, DogPack.issueLicence(node.engine, holder, chip));
        String token = credentials.redeem(offer.code());
        Function<String, String> proof = nonce -> Jwt.signWithKey(
                AttestationNodeFixture.keyOf(chip),
                "openid4vci-proof+jwt",
                Map.of("aud", offer.issuer(), "iat", 1, "nonce", nonce));
        assertRefused("credential.invalid-nonce", () -> credentials.issue(token, offer.type(), proof.apply("old")));

        change("revoke", false);

        assertRefused(
                "credential.not-valid",
                () -> credentials.issue(token, offer.type(), proof.apply(credentials.newNonce())));
    }

    @Test
    void answerToARequestCountsOnceAndMustHaveItsClaims() {
        String credential = collect();
        PresentationService.Request request = presentations.request(holder, DogPack.LICENCE, List.of("breed"));
        String bare =
                wallet.present(credential.split("~")[0] + "~", request.clientId(), request.nonce(), Instant.now());
        String answer = wallet.present(credential, request.clientId(), request.nonce(), Instant.now());

        assertRefused("refusal.incomplete", () -> presentations.accept(request.state(), bare));
        presentations.accept(request.state(), answer);

        assertRefused("refusal.replayed", () -> presentations.accept(request.state(), answer));
        assertRefused(
                "refusal.replayed",
                () -> presentations.accept(
                        presentations
                                .request(holder, DogPack.LICENCE, List.of("breed"))
                                .state(),
                        answer));
    }

    @Test
    void anotherIssuersLastListAnswersWhileItIsDownAndCannotBeRolledBack() throws IOException {
        Seal key = AttestationNodeFixture.keyOf("east");
        AtomicReference<String> served = new AtomicReference<>("");
        HttpServer east = HttpServer.create(new InetSocketAddress("localhost", 0), 0);
        east.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(served.get().getBytes(UTF_8));
            }
        });
        east.start();
        String url = "http://localhost:" + east.getAddress().getPort();
        IntFunction<String> issue = index -> new Credential(
                        url,
                        Credential.toVct(DogPack.LICENCE),
                        Optional.empty(),
                        url + "/list",
                        index,
                        Map.of("breed", "Pug", "keeper", DogPack.KEEPER))
                .sign(key, wallet.publicKey(), Instant.now());
        try {
            assertRefused("refusal.unknown-issuer", () -> present(issue.apply(1)));
            DogPack.trust(node.engine, "east", url, AttestationNodeFixture.keySet(key), DogPack.LICENCE, "none");
            assertRefused("refusal.status-unknown", () -> present(issue.apply(1)));
            served.set(StatusList.of(Map.of(2, StatusList.INVALID), Instant.now())
                    .sign(key, url, url + "/list", Map.of()));
            assertRefused("refusal.revoked", () -> present(issue.apply(2)));
            served.set(StatusList.of(Map.of(), Instant.now().minusSeconds(60)).sign(key, url, url + "/list", Map.of()));
            assertRefused("refusal.revoked", () -> present(issue.apply(2)));
        } finally {
            east.stop(0);
        }

        present(issue.apply(1));

        assertThat(shownToClerk(visitPark())).containsEntry("shownBreed", "Pug").containsEntry("source", "east");
        await().atMost(Duration.ofMinutes(1))
                .until(() -> presentations.listStatusCopies().size() == 1);
    }

    @Test
    void predicatesAreEvaluatedForToday() {
        String code = DogPack.issueLicence(node.engine, holder, chip);

        assertThat(node.engine
                        .service(IssuedDocumentService.class)
                        .getClaims(holder, code)
                        .predicates())
                .isEqualTo(Map.of("over18", true, "over65", false));
    }

    @Test
    void repeatedBatchFindsItsOwnPlaceAndAnotherAttemptIsRefusedAlone() {
        CredentialWriteService writes = node.engine.service(CredentialWriteService.class);
        String offer = chip.substring(0, 22);
        var first = new Reservation("first", offer, offer, "entry");

        List<Place> places = writes.reserve(List.of(
                first,
                new Reservation("second", offer, offer, "entry"),
                new Reservation("third", chip.substring(14), offer, "entry")));

        assertThat(places).extracting(Place::refusal).containsExactly("", "credential.invalid-grant", "");
        assertThat(writes.reserve(List.of(first))).containsExactly(places.getFirst());
    }

    @Test
    void batchesOfSeveralNodesForOneOfferDoNotFailEachOther() {
        CredentialWriteService writes = node.engine.service(CredentialWriteService.class);
        String offer = chip.substring(0, 22);

        List<CompletableFuture<List<Place>>> batches = IntStream.range(0, 8)
                .mapToObj(sender -> List.of(new Reservation("node " + sender, offer, offer, "entry")))
                .map(batch -> CompletableFuture.supplyAsync(() -> writes.reserve(batch), Thread::startVirtualThread))
                .toList();

        assertThat(batches)
                .flatMap(CompletableFuture::join)
                .extracting(Place::refusal)
                .containsOnly("", "credential.invalid-grant")
                .containsOnlyOnce("");
    }

    @Test
    void oneOfManyConcurrentRedemptionsSucceeds() {
        String code = credentials
                .offer(holder, DogPack.issueLicence(node.engine, holder, chip))
                .code();

        List<CompletableFuture<String>> attempts = Stream.generate(
                        () -> CompletableFuture.supplyAsync(() -> credentials.redeem(code), Thread::startVirtualThread))
                .limit(20)
                .toList();

        assertThat(attempts.stream()
                        .map(attempt -> attempt.handle((token, error) -> error == null
                                        ? "redeemed"
                                        : ((EngineException.NotPermitted) error.getCause()).code())
                                .join()))
                .containsOnly("redeemed", "credential.invalid-grant")
                .containsOnlyOnce("redeemed");
    }
}
