package org.chancery.ledger.raft.keys;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.chancery.ledger.GroupCipher.Rotation;
import org.chancery.ledger.GroupCipher.Rotation.Reason;
import org.chancery.ledger.raft.storage.VoterDirectory;

/**
 * The {@code group.renewals} file, which lists group and member key rotations so that they can be recorded in the
 * ledger once the node is writable. Each line has the key's name, the reason and the voters.
 */
record KeyRotationFile(Path data) {

    private Path file() {
        return data.resolve("group.renewals");
    }

    List<Rotation> all() {
        return VoterDirectory.read(file())
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .map(text -> text.lines()
                        .map(line -> Arrays.asList(line.split(" ")))
                        .map(fields -> new Rotation(
                                fields.get(0),
                                Reason.valueOf(fields.get(1).toUpperCase(Locale.ROOT)),
                                fields.subList(2, fields.size())))
                        .toList())
                .orElse(List.of());
    }

    void add(String key, Reason reason, Collection<String> voters) {
        List<Rotation> rotations = new ArrayList<>(all());
        rotations.add(new Rotation(key, reason, voters.stream().sorted().toList()));
        VoterDirectory.writeDurably(
                file(),
                rotations.stream()
                        .map(KeyRotationFile::format)
                        .collect(Collectors.joining())
                        .getBytes(StandardCharsets.UTF_8));
    }

    private static String format(Rotation rotation) {
        List<String> fields =
                new ArrayList<>(List.of(rotation.key(), rotation.reason().label()));
        fields.addAll(rotation.voters());
        return String.join(" ", fields) + "\n";
    }
}
