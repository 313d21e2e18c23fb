package org.chancery.features.voting.belenios;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The sum of the counted ballots (§4.16). Nothing else is ever decrypted.
 *
 * @param sums by question and choice
 */
public record EncryptedTally(@JsonValue List<List<Ciphertext>> sums) {

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public EncryptedTally {}

    public static EncryptedTally empty(ElectionParameters election) {
        return new EncryptedTally(election.questions().stream()
                .map(question -> Collections.nCopies(question.size(), Ciphertext.ZERO))
                .toList());
    }

    /** @param choices those of a verified ballot */
    public EncryptedTally plus(List<List<Ciphertext>> choices) {
        return new EncryptedTally(map((question, choice) ->
                get(question, choice).plus(choices.get(question).get(choice))));
    }

    /** Returns what trustees compare with an independent verifier's output before they decrypt. */
    public String fingerprint() {
        return MessageCodec.fingerprint(MessageCodec.write(this));
    }

    Ciphertext get(int question, int choice) {
        return sums.get(question).get(choice);
    }

    interface CellFunction<T> {
        T apply(int question, int choice);
    }

    /** Returns a table of the same shape. */
    <T> List<List<T>> map(CellFunction<T> function) {
        return IntStream.range(0, sums.size())
                .mapToObj(question -> IntStream.range(0, sums.get(question).size())
                        .mapToObj(choice -> function.apply(question, choice))
                        .toList())
                .toList();
    }

    boolean hasShapeOf(List<? extends List<?>> table) {
        return sums.stream()
                .map(List::size)
                .toList()
                .equals(table.stream().map(List::size).toList());
    }
}
