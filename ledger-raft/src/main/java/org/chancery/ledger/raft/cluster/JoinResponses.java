package org.chancery.ledger.raft.cluster;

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
 * @param critical selects, by name, the files that must match
 */
record JoinResponses(Map<String, Map<String, byte[]>> responses, Predicate<String> critical) {

    private static final int REQUIRED_MATCHES = 2;

    /** @param others number of members that could respond; if there is only one, its response suffices */
    Optional<Map<String, byte[]>> agreedFiles(int others) {
        int needed = Math.min(REQUIRED_MATCHES, others);
        return responses.values().stream()
                .filter(one -> responses.values().stream()
                                .filter(other -> criticalFiles(one).equals(criticalFiles(other)))
                                .count()
                        >= needed)
                .findFirst()
                .map(files -> withoutUnconfirmed(files, needed));
    }

    /** Drops files that too few members sent, so that a single member cannot plant any file. */
    private Map<String, byte[]> withoutUnconfirmed(Map<String, byte[]> files, int needed) {
        Map<String, byte[]> confirmed = new TreeMap<>(files);
        confirmed
                .entrySet()
                .removeIf(file -> responses.values().stream()
                                .filter(other -> Arrays.equals(other.get(file.getKey()), file.getValue()))
                                .count()
                        < needed);
        return confirmed;
    }

    /**
     * Lists the differing files, with members grouped by version: {@code witnesses.policy (voter-1 / voter-2, voter-3)}.
     */
    String describeDifferences() {
        Map<String, Map<Optional<ByteBuffer>, TreeSet<String>>> versionsByFile = new TreeMap<>();
        responses
                .values()
                .forEach(files ->
                        criticalFiles(files).keySet().forEach(file -> versionsByFile.put(file, new HashMap<>())));
        versionsByFile.forEach((file, versions) -> responses.forEach((member, files) -> versions.computeIfAbsent(
                        Optional.ofNullable(files.get(file)).map(ByteBuffer::wrap), version -> new TreeSet<>())
                .add(member)));
        return versionsByFile.entrySet().stream()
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

    private Map<String, ByteBuffer> criticalFiles(Map<String, byte[]> files) {
        Map<String, ByteBuffer> selected = new TreeMap<>();
        files.forEach((name, bytes) -> {
            if (critical.test(name)) {
                selected.put(name, ByteBuffer.wrap(bytes));
            }
        });
        return selected;
    }
}
