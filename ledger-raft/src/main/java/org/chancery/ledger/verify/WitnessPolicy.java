package org.chancery.ledger.verify;

import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.ledger.ByzantineQuorum;

/**
 * A C2SP tlog-policy file: the trusted logs and witnesses, and the required cosignatures.
 *
 * <pre>
 * log     chancery.example/main+1a2b3c4d+AZ…
 * witness audit-office  audit.example/witness+0badcafe+BA…  https://audit.example/witness
 * witness court         court.example/witness+5eedf00d+BB…
 * group   outsiders 2 audit-office court                     all, any, or a number
 * quorum  outsiders                                          or one witness, or none
 * </pre>
 *
 * @param logs the trusted logs
 * @param witnesses in file order
 * @param quorum the rule that the cosignatures must satisfy
 */
public record WitnessPolicy(List<Log> logs, List<Witness> witnesses, Quorum quorum) {

    /** @param url the log's URL, if given */
    public record Log(VerifierKey key, Optional<URI> url) {}

    /**
     * A trusted witness.
     *
     * @param label its name within this file
     * @param url its submission prefix (C2SP tlog-witness), if given
     */
    public record Witness(String label, WitnessKey key, Optional<URI> url) {}

    /** A rule for the required cosignatures. */
    public sealed interface Quorum {

        /** No cosignature is required. */
        record None() implements Quorum {}

        /** This witness must have cosigned. */
        record One(Witness witness) implements Quorum {}

        /** At least {@code needed} of the members must be met. */
        record Threshold(int needed, List<Quorum> members) implements Quorum {
            public Threshold {
                members = List.copyOf(members);
            }
        }

        /** Returns when the rule was first met; {@link Instant#MIN} if it requires nothing. */
        private Optional<Instant> metSince(Map<String, Instant> signed) {
            return switch (this) {
                case None() -> Optional.of(Instant.MIN);
                case One(Witness witness) -> Optional.ofNullable(signed.get(witness.label()));
                case Threshold(int needed, List<Quorum> members) ->
                    members.stream()
                            .flatMap(member -> member.metSince(signed).stream())
                            .sorted()
                            .skip(needed - 1L)
                            .findFirst();
            };
        }

        /** Returns the fewest witnesses that two sets which both meet this rule have in common. */
        private int overlap() {
            return switch (this) {
                case None() -> 0;
                case One _ -> 1;
                case Threshold(int needed, List<Quorum> members) ->
                    members.stream()
                            .mapToInt(Quorum::overlap)
                            .sorted()
                            .limit(Math.max(0, 2 * needed - members.size()))
                            .sum();
            };
        }

        private Stream<String> labels() {
            return switch (this) {
                case None() -> Stream.of();
                case One(Witness witness) -> Stream.of(witness.label());
                case Threshold(int needed, List<Quorum> members) ->
                    members.stream().flatMap(Quorum::labels);
            };
        }
    }

    /**
     * The result of evaluating the policy on a checkpoint.
     *
     * @param met whether enough witnesses cosigned and no cosignature is forged
     * @param since time of the last required cosignature; empty if the policy is not met or requires none
     * @param signed cosigning time by label
     * @param missing labels of the quorum's witnesses that did not cosign
     * @param forged labels of the witnesses whose cosignature is forged
     */
    public record Evaluation(
            boolean met,
            Optional<Instant> since,
            Map<String, Instant> signed,
            List<String> missing,
            List<String> forged) {}

    public WitnessPolicy {
        logs = List.copyOf(logs);
        witnesses = List.copyOf(witnesses);
    }

    /** Reads a policy file. */
    public static WitnessPolicy parse(String file) throws MalformedTextException {
        return new WitnessPolicyParser().parse(file);
    }

    /** Creates a policy that requires any {@code needed} of these witnesses, for any log. */
    public static WitnessPolicy of(int needed, List<WitnessKey> keys) {
        List<Witness> witnesses = keys.stream()
                .map(key -> new Witness(key.name(), key, Optional.empty()))
                .toList();
        List<Quorum> members = witnesses.stream().<Quorum>map(Quorum.One::new).toList();
        return new WitnessPolicy(List.of(), witnesses, new Quorum.Threshold(needed, members));
    }

    /** Returns whether the quorum is other than {@code none}. */
    public boolean requiresWitnesses() {
        return !(quorum instanceof Quorum.None);
    }

    /** Returns the number of witnesses that count towards the quorum. */
    public int countingWitnesses() {
        return (int) quorum.labels().count();
    }

    /**
     * Returns how many witnesses may lie without two conflicting checkpoints both meeting the quorum. It is less than a
     * third of the witnesses, because liars can also withhold their cosignatures.
     */
    public int toleratedLiars() {
        return Math.clamp(quorum.overlap() - 1, 0, ByzantineQuorum.toleratedLiars(countingWitnesses()));
    }

    /** Returns whether these cosignatures meet the quorum. The caller must already have verified them. */
    public boolean isMetBy(List<SignedNote.Signature> verified) {
        Map<String, Instant> signed = witnesses.stream()
                .filter(witness -> verified.stream().anyMatch(witness.key()::matches))
                .collect(Collectors.toMap(Witness::label, witness -> Instant.EPOCH));
        return quorum.metSince(signed).isPresent();
    }

    /** Evaluates a checkpoint's cosignatures, without checking the log's own signature. */
    public Evaluation evaluate(SignedNote checkpoint) {
        Map<String, Instant> signed = new TreeMap<>();
        List<String> forged = new ArrayList<>();
        for (Witness witness : witnesses) {
            switch (witness.key().verify(checkpoint)) {
                case WitnessKey.CosignatureStatus.Cosigned(Instant at) -> signed.put(witness.label(), at);
                case WitnessKey.CosignatureStatus.Forged() -> forged.add(witness.label());
                case WitnessKey.CosignatureStatus.Absent() -> {}
            }
        }
        Optional<Instant> since = forged.isEmpty() ? quorum.metSince(signed) : Optional.empty();
        List<String> missing =
                quorum.labels().filter(label -> !signed.containsKey(label)).collect(Collectors.toList());
        return new Evaluation(
                since.isPresent(), since.filter(when -> !when.equals(Instant.MIN)), signed, missing, forged);
    }
}
