package org.chancery.features.attestations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.features.attestations.AttestationNodeFixture.assertRefused;
import static org.chancery.features.attestations.AttestationNodeFixture.endorsement;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Stream;
import org.chancery.engine.EachDatabase;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.features.attestations.token.Endorsement;
import org.chancery.ledger.Sha256;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Waits for two of the peers north, south and west. */
@EachDatabase
class EndorsementTest {

    private static AttestationNodeFixture node;

    @BeforeAll
    static void start(@TempDir Path directory) {
        node = new AttestationNodeFixture(directory);
        Stream.of("north", "south", "east").forEach(peer -> node.trustPeer(peer, "export, import"));
        node.trustPeer("west", "import");
    }

    @AfterAll
    static void checkAndStop() {
        node.close();
    }

    private final Actor applicant = AttestationNodeFixture.newCitizen();
    private final String commitment = Sha256.base64Url(applicant.personId());
    private final String number = DogPack.start(node.engine, applicant, "export", Map.of("chip", commitment));
    private final EndorsementService endorsements = node.engine.service(EndorsementService.class);

    @Test
    void stepEndsWithTheSecondPeerAndNotWithARepeatedOne() {
        endorsements.add(endorsement("north", "export", commitment));

        assertRefused("refusal.duplicate", () -> endorsements.add(endorsement("north", "export", commitment)));
        assertThat(endorsements.list(applicant, number).getFirst().endorsed()).containsExactly("north");
        assertThat(node.hasEnded(applicant, number)).isFalse();

        endorsements.add(endorsement("south", "export", commitment));

        assertThat(node.hasEnded(applicant, number)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "stranger, refusal.unknown-issuer",
        "east, refusal.unauthorised-issuer",
        "west, refusal.unauthorised-issuer"
    })
    void peerMustBeNamedByTheStepAndAllowedByTheRegister(String peer, String code) {
        assertRefused(code, () -> endorsements.add(endorsement(peer, "export", commitment)));
    }

    @Test
    void endorsementFromBeforeTheRequestIsAReplay() {
        String earlier = Endorsement.sign(
                AttestationNodeFixture.keyOf("north"),
                "https://north.example",
                "export",
                commitment,
                Instant.now().minusSeconds(300));

        assertRefused("refusal.replayed", () -> endorsements.add(earlier));
    }

    @Test
    void endorsementOfAnotherFactOrPurposeFindsNoStep() {
        assertThatThrownBy(() -> endorsements.add(endorsement("north", "import", commitment)))
                .isInstanceOf(EngineException.NotFound.class);
        assertThatThrownBy(() -> endorsements.add(endorsement("north", "export", Sha256.base64Url("other"))))
                .isInstanceOf(EngineException.NotFound.class);
        assertThat(endorsements.list(applicant, number).getFirst().endorsed()).isEmpty();
    }
}
