package org.chancery.ledger.raft;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.chancery.ledger.GroupCipher.Renewal;
import org.chancery.ledger.GroupCipher.Renewal.Reason;

/**
 * The {@code group.renewals} file, which lists group and member key rotations so that they can be recorded in the
 * ledger once the node is writable. Each line has the key's name, the reason and the voters.
 */
record Renewals(Path data) {

    private Path file() {
        return data.resolve("group.renewals");
    }

    List<Renewal> all() {
        return VoterFolder.read(file())
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .map(text -> text.lines()
                        .map(line -> Arrays.asList(line.split(" ")))
                        .map(words -> new Renewal(
                                words.get(0),
                                Reason.valueOf(words.get(1).toUpperCase(Locale.ROOT)),
                                words.subList(2, words.size())))
                        .toList())
                .orElse(List.of());
    }

    void add(String key, Reason reason, Collection<String> voters) {
        List<Renewal> more = new ArrayList<>(all());
        more.add(new Renewal(key, reason, voters.stream().sorted().toList()));
        VoterFolder.writeDurably(
                file(),
                more.stream().map(Renewals::line).collect(Collectors.joining()).getBytes(StandardCharsets.UTF_8));
    }

    private static String line(Renewal renewal) {
        List<String> words =
                new ArrayList<>(List.of(renewal.key(), renewal.reason().label()));
        words.addAll(renewal.voters());
        return String.join(" ", words) + "\n";
    }
}
