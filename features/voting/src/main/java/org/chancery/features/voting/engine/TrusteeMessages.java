package org.chancery.features.voting.engine;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.chancery.features.voting.ElectionService.Round;
import org.chancery.features.voting.belenios.KeyCeremony;
import org.chancery.features.voting.belenios.KeyCeremony.Polynomial;
import org.chancery.features.voting.belenios.MessageCodec;
import org.chancery.features.voting.belenios.PartialDecryption;
import org.chancery.features.voting.belenios.SignedMessage;
import org.chancery.features.voting.belenios.TrusteeKey;

/**
 * The verified messages of an election's trustees.
 *
 * @param bySeat each seat's JSON, in the order of the rounds
 */
public record TrusteeMessages(int threshold, List<List<String>> bySeat) {

    /** Returns the ceremony's complete rounds. */
    public KeyCeremony ceremony() {
        return KeyCeremony.of(
                threshold,
                readRound(Round.CERTIFICATE, SignedMessage.class),
                polynomials(),
                readRound(Round.PUBLIC_KEY, TrusteeKey.class));
    }

    public List<Polynomial> polynomials() {
        return readRound(Round.POLYNOMIAL, Polynomial.class);
    }

    /** Returns the partial decryptions by seat. */
    Map<Integer, PartialDecryption> decryptions() {
        Map<Integer, PartialDecryption> partials = new HashMap<>();
        for (int seat = 1; seat <= bySeat.size(); seat++) {
            List<String> sent = bySeat.get(seat - 1);
            if (sent.size() > Round.DECRYPTION.ordinal()) {
                partials.put(seat, MessageCodec.read(sent.getLast(), PartialDecryption.class));
            }
        }
        return partials;
    }

    private <T> List<T> readRound(Round round, Class<T> type) {
        return bySeat.stream().anyMatch(sent -> sent.size() <= round.ordinal())
                ? List.of()
                : bySeat.stream()
                        .map(sent -> MessageCodec.read(sent.get(round.ordinal()), type))
                        .toList();
    }
}
