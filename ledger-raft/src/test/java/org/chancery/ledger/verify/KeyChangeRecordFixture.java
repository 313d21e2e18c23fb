package org.chancery.ledger.verify;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.ledger.log.FileSigningKey;

/** Builds key change records: authorised by officers, or forged by an attacker with the log key. */
public final class KeyChangeRecordFixture {

    private KeyChangeRecordFixture() {}

    /** An element of {@code authority}. */
    public record Approval(String key, String signature) {

        String json() {
            return "{\"key\":\"" + key + "\",\"signature\":\"" + signature + "\"}";
        }
    }

    public static VerifierKey key(FileSigningKey officer) {
        return new VerifierKey(officer.name(), officer.publicKey());
    }

    public static Approval approval(FileSigningKey officer, String origin, List<KeyEvent> events) {
        byte[] message = KeyEvent.signingText(origin, events).getBytes(StandardCharsets.UTF_8);
        return new Approval(key(officer).text(), Base64.getEncoder().encodeToString(officer.sign(message)));
    }

    public static List<Approval> approvals(String origin, List<KeyEvent> events, FileSigningKey... officers) {
        return Stream.of(officers).map(each -> approval(each, origin, events)).toList();
    }

    public static String record(List<KeyEvent> events, List<Approval> authority) {
        return record(events, authority.stream().map(Approval::json).collect(Collectors.joining(",", "[", "]")));
    }

    /** @param authority the JSON as it appears in the record */
    public static String record(List<KeyEvent> events, String authority) {
        return "{\"authority\":" + authority + ",\"id\":\"x\",\"kind\":\"" + KeyEvent.KIND + "\",\"transitions\":"
                + KeyEvent.json(events) + ",\"v\":3}";
    }

    /** A forged record with a description of its defect. */
    public record Forgery(String description, String record) {}

    /**
     * Returns the forgeries that an attacker with the log key, but no officer keys, can derive from genuine
     * authorisations.
     *
     * @param events events authorised by all these officers
     * @param other different events that they also authorised
     * @param attacker the attacker's own key, under an officer's name
     */
    public static List<Forgery> forgeries(
            String origin,
            List<KeyEvent> events,
            List<KeyEvent> other,
            List<FileSigningKey> officers,
            FileSigningKey attacker) {
        List<Approval> genuine = approvals(origin, events, officers.toArray(FileSigningKey[]::new));
        List<Forgery> all = new ArrayList<>();
        all.add(new Forgery("nobody", record(events, List.of())));
        all.add(new Forgery("nothing said", record(events, "[]").replace("\"authority\":[],", "")));
        for (String unreadable : List.of("null", "\"all\"", "{}", "[1]", "[null]", "[{}]", "[[]]", "7")) {
            all.add(new Forgery("authority " + unreadable, record(events, unreadable)));
        }
        all.add(new Forgery(
                "a stranger in an officer's name", record(events, approvals(origin, events, attacker, attacker))));
        all.add(new Forgery("of something else", record(events, approvals(origin, other, toArray(officers)))));
        all.add(new Forgery("for another log", record(events, approvals(origin + "2", events, toArray(officers)))));
        all.add(new Forgery("under what was not ordered", record(other, genuine)));
        for (int i = 0; i < genuine.size(); i++) {
            int position = i;
            Approval own = genuine.get(i);
            Approval next = genuine.get((i + 1) % genuine.size());
            byte[] bytes = Base64.getDecoder().decode(own.signature());
            if (genuine.size() > 1) {
                all.add(new Forgery(
                        "swapped " + i,
                        recordWithChangedApproval(
                                events, genuine, position, line -> new Approval(line.key(), next.signature()))));
                all.add(new Forgery("twice " + i, record(events, List.of(own, own))));
                all.add(new Forgery("alone " + i, record(events, List.of(own))));
                all.add(new Forgery(
                        "with a stranger " + i, record(events, List.of(own, approval(attacker, origin, events)))));
            }
            all.add(new Forgery(
                    "shorter " + i,
                    recordWithChangedApproval(
                            events, genuine, position, line -> withSignature(line, Arrays.copyOf(bytes, 63)))));
            all.add(new Forgery(
                    "empty " + i,
                    recordWithChangedApproval(events, genuine, position, line -> new Approval(line.key(), ""))));
            all.add(new Forgery(
                    "no base64 " + i,
                    recordWithChangedApproval(events, genuine, position, line -> new Approval(line.key(), "!"))));
            all.add(new Forgery(
                    "no key " + i,
                    recordWithChangedApproval(events, genuine, position, line -> new Approval("x", line.signature()))));
            all.add(new Forgery(
                    "a stranger's key " + i,
                    recordWithChangedApproval(
                            events,
                            genuine,
                            position,
                            line -> new Approval(key(attacker).text(), line.signature()))));
            for (int bit = 0; bit < 512; bit += 37) {
                byte[] flipped = bytes.clone();
                flipped[bit / 8] ^= (byte) (1 << bit % 8);
                all.add(new Forgery(
                        "bit " + bit + " of " + i,
                        recordWithChangedApproval(events, genuine, position, line -> withSignature(line, flipped))));
            }
        }
        return all;
    }

    private static FileSigningKey[] toArray(List<FileSigningKey> officers) {
        return officers.toArray(FileSigningKey[]::new);
    }

    private static Approval withSignature(Approval line, byte[] signature) {
        return new Approval(line.key(), Base64.getEncoder().encodeToString(signature));
    }

    private static String recordWithChangedApproval(
            List<KeyEvent> events, List<Approval> genuine, int position, UnaryOperator<Approval> change) {
        List<Approval> lines = new ArrayList<>(genuine);
        lines.set(position, change.apply(lines.get(position)));
        return record(events, lines);
    }
}
