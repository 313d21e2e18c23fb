package org.chancery.ledger.raft;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The members' responses to a joining node. A compromised member could plant its own administrator, so critical files
 * are accepted only if two members send identical bytes.
 *
 * @param decides selects, by name, the files that must match
 */
record Admissions(Map<String, Map<String, byte[]>> answers, Predicate<String> decides) {

    private static final int ENOUGH = 2;

    /** @param others number of members that could respond; if there is only one, its response suffices */
    Optional<Map<String, byte[]>> agreed(int others) {
        int needed = Math.min(ENOUGH, others);
        return answers.values().stream()
                .filter(one -> answers.values().stream()
                                .filter(other -> deciding(one).equals(deciding(other)))
                                .count()
                        >= needed)
                .findFirst()
                .map(files -> withoutOdd(files, needed));
    }

    /** Drops files that too few members sent, so that a single member cannot plant any file. */
    private Map<String, byte[]> withoutOdd(Map<String, byte[]> files, int needed) {
        Map<String, byte[]> kept = new TreeMap<>(files);
        kept.entrySet()
                .removeIf(file -> answers.values().stream()
                                .filter(other -> Arrays.equals(other.get(file.getKey()), file.getValue()))
                                .count()
                        < needed);
        return kept;
    }

    /**
     * Lists the differing files, with members grouped by version: {@code accounts.json (voter-1 / voter-2, voter-3)}.
     */
    String differing() {
        Map<String, Map<Optional<ByteBuffer>, TreeSet<String>>> given = new TreeMap<>();
        answers.values().forEach(files -> deciding(files).keySet().forEach(file -> given.put(file, new HashMap<>())));
        given.forEach((file, versions) -> answers.forEach((member, files) -> versions.computeIfAbsent(
                        Optional.ofNullable(files.get(file)).map(ByteBuffer::wrap), version -> new TreeSet<>())
                .add(member)));
        return given.entrySet().stream()
                .filter(file -> file.getValue().size() > 1)
                .map(file -> file.getKey() + " ("
                        + file.getValue().values().stream()
                                .map(members -> String.join(", ", members))
                                .sorted()
                                .reduce((one, other) -> one + " / " + other)
                                .orElseThrow()
                        + ")")
                .reduce((one, other) -> one + ", " + other)
                .orElse("");
    }

    private Map<String, ByteBuffer> deciding(Map<String, byte[]> files) {
        Map<String, ByteBuffer> deciding = new TreeMap<>();
        files.forEach((name, bytes) -> {
            if (decides.test(name)) {
                deciding.put(name, ByteBuffer.wrap(bytes));
            }
        });
        return deciding;
    }
}
