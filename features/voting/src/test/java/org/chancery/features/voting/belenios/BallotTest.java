package org.chancery.features.voting.belenios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.chancery.features.voting.belenios.ElectionFixture.assertRefused;
import static org.chancery.features.voting.belenios.ElectionGroup.P;
import static org.chancery.features.voting.belenios.ElectionGroup.Q;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.chancery.features.voting.belenios.ElectionParameters.Question;
import org.chancery.features.voting.belenios.ProtocolException.Reason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class BallotTest {

    private static final ElectionFixture FIXTURE = new ElectionFixture(2, 2);
    private static final ElectionParameters ELECTION = FIXTURE.election;
    private static final Ballot BALLOT = FIXTURE.ballot(0, 0, 1, 0);

    @ParameterizedTest
    @CsvSource({"1, 0, 0", "0, 1, 0", "0, 0, 1"})
    void oneOptionOrABlankVoteIsValid(int blank, int yes, int no) {
        assertThatNoException()
                .isThrownBy(() ->
                        Ballot.parse(FIXTURE.ballot(0, blank, yes, no).text()).verify(ELECTION));
    }

    @ParameterizedTest
    @CsvSource({"0, 1, 1", "0, 0, 0", "1, 1, 0", "0, 2, 0", "0, 2, -1"})
    void anyOtherVoteIsRefused(int blank, int yes, int no) {
        assertRefused(
                Reason.BALLOT_PROOF, () -> FIXTURE.ballot(0, blank, yes, no).verify(ELECTION));
    }

    @Test
    void questionWithoutBlankVoteEnforcesItsRange() {
        ElectionParameters upToTwo = ElectionParameters.create(
                ElectionFixture.UUID,
                "Council",
                ELECTION.publicKey(),
                List.of(new Question(List.of("A", "B", "C"), Optional.empty(), 1, 2, "Who?")),
                0);
        VoterCredential voter = FIXTURE.voters.getFirst();

        Ballot.create(upToTwo, voter, List.of(List.of(1, 0, 1))).verify(upToTwo);
        assertRefused(
                Reason.BALLOT_PROOF,
                () -> Ballot.create(upToTwo, voter, List.of(List.of(1, 1, 1))).verify(upToTwo));
        assertRefused(Reason.WRONG_ELECTION, () -> BALLOT.verify(upToTwo));
    }

    @Test
    void ciphertextsCopiedFromAnotherVoterAreRefused() {
        assertRefused(
                Reason.BALLOT_PROOF,
                () -> Ballot.sign(ELECTION, FIXTURE.voters.get(1), BALLOT.answers())
                        .verify(ELECTION));
    }

    @Test
    void answersCannotBeReplacedWithoutTheCredential() {
        List<EncryptedAnswer> other = FIXTURE.ballot(0, 0, 0, 1).answers();

        for (Optional<Ballot.Signature> signature : List.of(BALLOT.signature(), Optional.<Ballot.Signature>empty())) {
            assertRefused(
                    Reason.SIGNATURE,
                    () -> new Ballot(
                                    BALLOT.electionUuid(), BALLOT.electionHash(), BALLOT.credential(), other, signature)
                            .verify(ELECTION));
        }
    }

    static Stream<UnaryOperator<BigInteger>> outsideTheGroup() {
        return Stream.of(P::subtract, P::add, element -> BigInteger.ZERO);
    }

    /** Belenios 3.3. The negative of an element passes a proof whenever its challenges are even. */
    @ParameterizedTest
    @MethodSource
    void outsideTheGroup(UnaryOperator<BigInteger> change) {
        EncryptedAnswer answer = BALLOT.answers().getFirst();
        Ciphertext first = answer.choices().getFirst();
        for (Ciphertext changed : List.of(
                new Ciphertext(change.apply(first.alpha()), first.beta()),
                new Ciphertext(first.alpha(), change.apply(first.beta())))) {
            List<Ciphertext> choices = new ArrayList<>(answer.choices());
            choices.set(0, changed);
            EncryptedAnswer tampered =
                    new EncryptedAnswer(choices, answer.individualProofs(), answer.overallProof(), answer.blankProof());

            assertRefused(
                    Reason.NOT_IN_GROUP,
                    () -> Ballot.sign(ELECTION, FIXTURE.voters.getFirst(), List.of(tampered))
                            .verify(ELECTION));
        }
    }

    @Test
    void signedBallotCannotBeGivenASecondTrackingCode() {
        BigInteger response = BALLOT.signature().orElseThrow().proof().response();
        String text = BALLOT.text();

        assertRefused(
                Reason.SIGNATURE,
                () -> Ballot.parse(text.replace("\"" + response, "\"" + response.add(Q)))
                        .verify(ELECTION));
        assertRefused(Reason.MALFORMED, () -> Ballot.parse(text.replace("\"" + response, "\"0" + response)));
        assertRefused(Reason.MALFORMED, () -> Ballot.parse(text + " "));
        assertRefused(Reason.MALFORMED, () -> Ballot.parse("{\"extra\":1," + text.substring(1)));
    }

    static Stream<String> malformed() {
        String text = BALLOT.text();
        return Stream.of(
                "",
                "null",
                "{}",
                "[".repeat(10_000),
                text.substring(0, text.length() / 2),
                text.replace("\"choices\":[", "\"choices\":[null,"),
                text.replace("\"individual_proofs\":[[", "\"individual_proofs\":[[null,"),
                text.replace("\"alpha\":\"", "\"alpha\":\"-"),
                text.replace("\"alpha\":\"", "\"alpha\":\"" + "9".repeat(5_000)),
                Ballot.sign(ELECTION, FIXTURE.voters.getFirst(), List.of()).text(),
                FIXTURE.ballot(0, 0, 1).text());
    }

    @ParameterizedTest(name = "[{index}]")
    @MethodSource
    void malformed(String text) {
        assertRefused(Reason.MALFORMED, () -> Ballot.parse(text).verify(ELECTION));
    }

    @Test
    void credentialIsNeverPrinted() {
        VoterCredential voter = FIXTURE.voters.getFirst();

        assertThat(voter.toString()).doesNotContain(voter.code());
    }
}
