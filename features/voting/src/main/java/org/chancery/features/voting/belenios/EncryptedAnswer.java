package org.chancery.features.voting.belenios;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.features.voting.belenios.ElectionParameters.Question;
import org.chancery.features.voting.belenios.ProtocolException.Reason;

/** The encrypted choices for one question, with proofs that each is 0 or 1 and that their sum is allowed (§4.11.1). */
public record EncryptedAnswer(
        List<Ciphertext> choices,
        List<List<Proof>> individualProofs,
        List<Proof> overallProof,
        Optional<List<Proof>> blankProof) {

    /**
     * Values that break the question's rules give an answer that does not verify.
     *
     * @param voter the election's fingerprint and the public credential, which bind the proofs to one ballot
     */
    static EncryptedAnswer create(BigInteger key, String voter, Question question, List<Integer> values) {
        List<BigInteger> randomness = Stream.generate(ElectionGroup::randomExponent)
                .limit(values.size())
                .toList();
        List<Ciphertext> choices = IntStream.range(0, values.size())
                .mapToObj(i -> Ciphertext.encrypt(key, values.get(i), randomness.get(i)))
                .toList();
        Statements statements = new Statements(key, voter, question, choices);
        List<List<Proof>> individual = IntStream.range(0, values.size())
                .mapToObj(i -> statements.zeroOrOne(i).prove(Math.clamp(values.get(i), 0, 1), randomness.get(i)))
                .toList();

        int first = question.allowsBlank() ? 1 : 0;
        int sum = values.stream().skip(first).reduce(0, Integer::sum);
        int position = Math.clamp(sum, question.min(), question.max()) - question.min();
        BigInteger ofSum = randomness.stream().skip(first).reduce(BigInteger.ZERO, BigInteger::add);
        if (!question.allowsBlank()) {
            return new EncryptedAnswer(
                    choices, individual, statements.overall().prove(position, ofSum), Optional.empty());
        }
        boolean blank = values.getFirst() == 1;
        BigInteger ofFlag = randomness.getFirst();
        return new EncryptedAnswer(
                choices,
                individual,
                statements.overall().prove(blank ? 0 : 1 + position, blank ? ofFlag : ofSum),
                Optional.of(statements.blank().prove(blank ? 1 : 0, blank ? ofSum : ofFlag)));
    }

    void verify(BigInteger key, String voter, Question question) {
        Reason.MALFORMED.unless(choices.size() == question.size()
                && individualProofs.size() == question.size()
                && blankProof.isPresent() == question.allowsBlank());
        for (Ciphertext choice : choices) {
            ElectionGroup.requireMember(choice.alpha());
            ElectionGroup.requireMember(choice.beta());
        }
        Statements statements = new Statements(key, voter, question, choices);
        Reason.BALLOT_PROOF.unless(IntStream.range(0, choices.size())
                        .allMatch(i -> statements.zeroOrOne(i).isProvedBy(individualProofs.get(i)))
                && statements.overall().isProvedBy(overallProof)
                && blankProof.stream().allMatch(proof -> statements.blank().isProvedBy(proof)));
    }

    private record Statements(BigInteger key, String voter, Question question, List<Ciphertext> choices) {

        Disjunction zeroOrOne(int choice) {
            return interval(voter, choices.get(choice), 0, 1);
        }

        /** The vote is blank, if that is allowed, or the number of selected answers is in range. */
        Disjunction overall() {
            Disjunction inRange = interval(context(), sum(), question.min(), question.max());
            if (!question.allowsBlank()) {
                return inRange;
            }
            List<Ciphertext> alternatives = new ArrayList<>(inRange.alternatives());
            alternatives.addFirst(choices.getFirst().minus(1));
            return new Disjunction(key, "bproof1|" + context() + "|", alternatives);
        }

        /** The vote is not blank, or no answer is selected. */
        Disjunction blank() {
            return new Disjunction(key, "bproof0|" + context() + "|", List.of(choices.getFirst(), sum()));
        }

        private Disjunction interval(String context, Ciphertext value, int min, int max) {
            return new Disjunction(
                    key,
                    "prove|" + context + "|" + value.text() + "|",
                    IntStream.rangeClosed(min, max).mapToObj(value::minus).toList());
        }

        private Ciphertext sum() {
            return choices.stream().skip(question.allowsBlank() ? 1 : 0).reduce(Ciphertext.ZERO, Ciphertext::plus);
        }

        private String context() {
            return choices.stream().map(Ciphertext::text).collect(Collectors.joining(",", voter + "|", ""));
        }
    }
}
