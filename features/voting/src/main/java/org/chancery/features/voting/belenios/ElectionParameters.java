package org.chancery.features.voting.belenios;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.chancery.features.voting.belenios.ProtocolException.Reason;
import tools.jackson.databind.JsonNode;

/**
 * What a voter needs to create a ballot (§4.10).
 *
 * @param text the JSON exactly as it was published
 * @param fingerprint of that text; ballots and decryptions are bound to it
 * @param firstEntry our addition: where the election begins in the side ledger, so that nobody can present a later copy
 *     of its setup, followed by only some of its ballots
 */
public record ElectionParameters(
        String text,
        String fingerprint,
        String uuid,
        String name,
        BigInteger publicKey,
        List<Question> questions,
        Optional<Long> firstEntry) {

    private static final int VERSION = 1;
    private static final int MAX_ANSWERS = 1_000;

    /** A homomorphic question (§4.9.1): a voter selects {@code min} to {@code max} answers. */
    public record Question(List<String> answers, Optional<Boolean> blank, int min, int max, String question) {

        /** Creates a question with one choice, on which a voter may also vote blank. */
        public static Question singleChoice(String question, List<String> answers) {
            return new Question(answers, Optional.of(true), 1, 1, question);
        }

        public boolean allowsBlank() {
            return blank.orElse(false);
        }

        /** Returns the number of ciphertexts in an answer. If a blank vote is allowed, the first stands for it. */
        public int size() {
            return answers.size() + (allowsBlank() ? 1 : 0);
        }
    }

    private record Message(
            int version,
            String description,
            String name,
            String group,
            BigInteger publicKey,
            List<Question> questions,
            String uuid,
            Optional<Long> firstEntry) {}

    public static ElectionParameters create(
            String uuid, String name, BigInteger publicKey, List<Question> questions, long firstEntry) {
        return parse(MessageCodec.write(new Message(
                VERSION, "", name, ElectionGroup.NAME, publicKey, questions, uuid, Optional.of(firstEntry))));
    }

    public static ElectionParameters parse(String text) {
        JsonNode json = MessageCodec.read(text, JsonNode.class);
        Reason.UNSUPPORTED.unless(json.path("version").asInt(0) == VERSION
                && json.path("group").asString("").equals(ElectionGroup.NAME)
                && json.path("questions").valueStream().noneMatch(question -> question.has("type")));
        Message message = MessageCodec.read(text, Message.class);
        ElectionGroup.requirePublicKey(message.publicKey());
        for (Question question : message.questions()) {
            Reason.MALFORMED.unless(0 <= question.min()
                    && question.min() <= question.max()
                    && question.max() <= question.answers().size()
                    && question.answers().size() <= MAX_ANSWERS);
        }
        return new ElectionParameters(
                text,
                MessageCodec.fingerprint(text),
                message.uuid(),
                message.name(),
                message.publicKey(),
                message.questions(),
                message.firstEntry());
    }

    /** Returns a new random election id. */
    public static String newUuid() {
        return VoterCredential.toBase58(ElectionGroup.randomExponent());
    }
}
