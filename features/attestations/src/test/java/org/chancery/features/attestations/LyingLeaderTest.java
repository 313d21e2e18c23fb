package org.chancery.features.attestations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.features.attestations.AttestationNodeFixture.endorsement;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.conformance.LedgerConformance;
import org.chancery.engine.spi.conformance.CheckerFinding;
import org.chancery.features.attestations.token.Endorsement;
import org.chancery.ledger.Sha256;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Falsifies each type of event in the records of an honest run. A witness must report a deviation. */
class LyingLeaderTest {

    private static final String COMMITMENT = Sha256.base64Url("a fact");

    private static AttestationNodeFixture node;

    @BeforeAll
    static void run(@TempDir Path directory) {
        node = new AttestationNodeFixture(directory);
        Stream.of("north", "south", "east").forEach(peer -> node.trustPeer(peer, "export, import"));
        node.trustPeer("west", "import");
        node.completeSale(AttestationNodeFixture.newCitizen());
        DogPack.start(node.engine, AttestationNodeFixture.newCitizen(), "export", Map.of("chip", COMMITMENT));
        Stream.of("north", "south")
                .forEach(peer ->
                        node.engine.service(EndorsementService.class).add(endorsement(peer, "export", COMMITMENT)));
    }

    @AfterAll
    static void checkAndStop() {
        node.close();
    }

    /** Changes the last event of the type, or removes it if no member is given, and returns the codes of the deviations. */
    private static List<String> lie(String type, String member, String value) {
        List<JsonNode> records = node.records().stream().map(JsonCodec::parse).toList();
        Predicate<JsonNode> matches = event -> event.path("type").asString().equals(type);
        ArrayNode events = (ArrayNode) records.reversed().stream()
                .map(record -> record.path("transitions"))
                .filter(found -> found.valueStream().anyMatch(matches))
                .findFirst()
                .orElseThrow();
        if (member == null) {
            events.removeIf(matches);
        } else if (member.equals("actor")) {
            records.stream()
                    .filter(record -> record.path("transitions") == events)
                    .forEach(record -> ((ObjectNode) record.get("actor")).put("key", value));
        } else {
            ((ObjectNode) events.valueStream().filter(matches).findFirst().orElseThrow()).put(member, value);
        }
        LedgerConformance witness = new LedgerConformance(node.engine.models()::findByHash);
        return IntStream.range(0, records.size())
                .boxed()
                .flatMap(leaf -> witness.read(leaf, records.get(leaf).toString().getBytes(UTF_8)).stream())
                .filter(finding -> finding.kind() == CheckerFinding.Kind.DEVIATION)
                .map(CheckerFinding::code)
                .distinct()
                .toList();
    }

    @Test
    void unchangedRecordsHaveNoDeviation() {
        assertThat(lie("document-signed", "signer", "applicant")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "document-prepared, , ",
        "document-prepared, document, other",
        "document-prepared, hash, none",
        "document-prepared, step, sign",
        "document-signed, , ",
        "document-signed, signer, buyer",
        "document-signed, actor, AAAAAAAAAAAAAAAAAAAAAA",
        "document-signed, hash, other",
        "document-signed, document, other",
        "document-sealed, , ",
        "document-sealed, seal, tax",
        "document-sealed, document, other",
        "document-sealed, step, e4"
    })
    void lieAboutADocumentIsCaught(String type, String member, String value) {
        assertThat(lie(type, member, value)).containsExactly("attestation-document");
    }

    static Stream<Arguments> endorsementLies() {
        String other = Sha256.base64Url("another fact");
        return Stream.concat(
                Stream.of(
                        Arguments.of("endorsement-requested", null, null),
                        Arguments.of("endorsement-requested", "commitment", other),
                        Arguments.of("endorsement-added", null, null)),
                Stream.of(
                                endorsement("north", "export", COMMITMENT),
                                endorsement("east", "export", COMMITMENT),
                                endorsement("west", "export", COMMITMENT),
                                endorsement("south", "import", COMMITMENT),
                                Endorsement.sign(
                                        AttestationNodeFixture.keyOf("south"),
                                        "https://south.example",
                                        "export",
                                        COMMITMENT,
                                        Instant.now().minusSeconds(3600)),
                                endorsement("south", "export", other),
                                "",
                                Endorsement.sign(
                                        AttestationNodeFixture.keyOf("the leader"),
                                        "https://south.example",
                                        "export",
                                        COMMITMENT,
                                        Instant.now()))
                        .map(token -> Arguments.of("endorsement-added", "endorsement", token)));
    }

    @ParameterizedTest(name = "{index}: {0}")
    @MethodSource("endorsementLies")
    void lieAboutAnEndorsementIsCaught(String type, String member, String value) {
        assertThat(lie(type, member, value)).containsExactly("attestation-endorsement");
    }
}
