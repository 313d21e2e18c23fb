package org.chancery.ledger.raft.keys;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.chancery.ledger.GroupCipher.Rotation;
import org.chancery.ledger.GroupCipher.Rotation.Reason;
import org.chancery.ledger.raft.storage.DataFiles;

/**
 * The {@code group.renewals} file, which lists group and member key rotations so that they can be recorded in the
 * ledger once the node is writable. Each line has the key's name, the reason and the voters.
 */
record KeyRotationFile(Path data) {

    private Path file() {
        return data.resolve("group.renewals");
    }

    List<Rotation> all() {
        return DataFiles.readText(file()).stream()
                .flatMap(String::lines)
                .map(line -> Arrays.asList(line.split(" ")))
                .map(fields -> new Rotation(
                        fields.get(0),
                        Reason.valueOf(fields.get(1).toUpperCase(Locale.ROOT)),
                        fields.subList(2, fields.size())))
                .toList();
    }

    void add(String key, Reason reason, Collection<String> voters) {
        List<Rotation> rotations = new ArrayList<>(all());
        rotations.add(new Rotation(key, reason, voters.stream().sorted().toList()));
        DataFiles.writeDurably(
                file(), rotations.stream().map(KeyRotationFile::format).collect(Collectors.joining()));
    }

    private static String format(Rotation rotation) {
        List<String> fields =
                new ArrayList<>(List.of(rotation.key(), rotation.reason().label()));
        fields.addAll(rotation.voters());
        return String.join(" ", fields) + "\n";
    }
}
