package org.chancery.ledger.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.chancery.ledger.Backup;
import org.chancery.ledger.Committed;
import org.chancery.ledger.Entry;
import org.chancery.ledger.Head;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LogKeys;
import org.chancery.ledger.PersonKeys;
import org.chancery.ledger.QuorumConfig;
import org.chancery.ledger.SideLedgers;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests backup of a running node, and restore. */
@Tag(Suite.FAULTS)
class BackupIT {

    private static final Backup.Wish PLAIN = new Backup.Wish(false, Optional.empty(), Optional.empty());

    @TempDir
    Path temp;

    private QuorumConfig config(String folder) {
        return QuorumConfig.singleMachine("chancery.test/log", temp.resolve(folder));
    }

    private Backup.Made make(String from, Optional<Path> personKeys) {
        return Backup.make(config(from), temp.resolve("backup"), personKeys, "CHANCERY_ZONE=UTC\n");
    }

    /** Waits until a signed checkpoint covers the latest entry, then creates a backup. */
    private Backup.Made makeAll(LocalGroup group, Optional<Path> personKeys) {
        group.ledger().receipt(group.ledger().head().size() - 1);
        Records.await("a checkpoint on the disk", () -> written(group));
        return make("data", personKeys);
    }

    private static boolean written(LocalGroup group) {
        try {
            return Files.readString(group.slot("voter-1").folder().checkpoint())
                    .contains("\n" + group.ledger().head().root().base64() + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aRunningNodeIsCopiedAndTheCopyGoesOnAsThatNode() throws IOException {
        Path keysOfPersons = temp.resolve("elsewhere/person-keys");
        Head before;
        long term;
        byte[] key;
        byte[] sealed;
        UUID id = new UUID(0, 1);
        try (LocalGroup group = LocalGroup.start(config("data"))) {
            Files.writeString(temp.resolve("data/accounts.json"), "[ ]");
            Records.appendSurely(group.ledger(), 300);
            assertThat(makeAll(group, Optional.empty()).fresh()).isEqualTo(300);
            Records.appendSurely(group.ledger(), 20);
            key = Records.createSurely(group.personKeys(), "p-1");
            Records.createSurely(group.personKeys(), "p-2");
            Records.surely(() -> group.personKeys().erase("p-2"));
            sealed = group.ledger().cipher().seal(id, new byte[] {1, 2, 3});
            Backup.Made second = makeAll(group, Optional.of(keysOfPersons));
            assertThat(second.fresh()).isEqualTo(20);
            before = group.ledger().head();
            assertThat(second.checkpoint().head()).isEqualTo(before);
            term = group.ledger().leaf(319).term();
            Records.appendSurely(group.ledger(), 5); // these are lost
            Records.await("a checkpoint that tells of them", () -> written(group));
            assertThat(rights(temp.resolve("backup"))).containsOnly("rwx------", "rw-------");
            assertThat(holds(temp.resolve("backup"), key)).isFalse();
            assertThat(holds(temp.resolve("elsewhere"), key)).isTrue();
        }
        Path kept = temp.resolve("data/voter-1/checkpoint");
        Backup.Restored restored = Backup.restore(
                temp.resolve("backup"),
                config("restored"),
                new Backup.Wish(false, Optional.of(keysOfPersons), Optional.of(kept)));
        assertThat(restored.lost()).hasValue(5);
        assertThat(restored.personKeys()).isTrue();
        assertThat(Files.readString(temp.resolve("restored/accounts.json"))).isEqualTo("[ ]");
        assertThat(temp.resolve("restored/settings.env")).hasContent("CHANCERY_ZONE=UTC");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(temp.resolve("restored"))))
                .isEqualTo("rwx------");
        try (LocalGroup group = LocalGroup.start(config("restored"))) {
            assertThat(group.ledger().head()).isEqualTo(before);
            assertThat(group.ledger().cipher().open(id, sealed)).containsExactly(1, 2, 3);
            assertThat(group.personKeys().find("p-1")).contains(key);
            assertThat(group.personKeys().erased("p-2")).isTrue();
            Committed next = Records.appendSurely(group.ledger());
            assertThat(next.index()).isEqualTo(before.size());
            assertThat(next.term()).isGreaterThan(term);
            Records.awaitEqualHeads(group);
            group.stop("voter-2"); // each remaining voter has the full log
            assertThat(Records.appendSurely(group.ledger()).index()).isEqualTo(before.size() + 1);
        }
    }

    @Test
    void sideLedgersComeBackWithTheMainOne() {
        Head before;
        try (LocalGroup group = LocalGroup.start(config("data"))) {
            Ledger main = group.ledger();
            Map<String, Object> told = Records.surely(() -> main.sides().told("readings"));
            Entry added = Orders.entry(SideLedgers.ADDED, told);
            Records.surely(() -> main.append(added, main.writableTerm().orElse(0L)));
            Records.await("it is kept", () -> main.sides().ledger("readings").isPresent());
            Ledger readings = main.sides().ledger("readings").orElseThrow();
            Records.appendSurely(readings, 40);
            before = readings.head();
            Path checkpoint = temp.resolve("data/voter-1/sides/readings/checkpoint");
            Records.await(
                    "a checkpoint on the disk",
                    () -> new String(VoterFolder.read(checkpoint).orElseThrow(), StandardCharsets.UTF_8)
                            .contains(before.root().base64()));
            makeAll(group, Optional.empty());
        }
        Backup.restore(temp.resolve("backup"), config("restored"), PLAIN);
        try (LocalGroup group = LocalGroup.start(config("restored"))) {
            Ledger readings = group.ledger().sides().ledger("readings").orElseThrow();
            assertThat(readings.head()).isEqualTo(before);
            assertThat(Records.appendSurely(readings).index()).isEqualTo(40);
        }
    }

    private static Set<String> rights(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            Set<String> rights = new TreeSet<>();
            for (Path file : files.toList()) {
                rights.add(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
            }
            return rights;
        }
    }

    private static boolean holds(Path folder, byte[] secret) throws IOException {
        String wanted = new String(secret, StandardCharsets.ISO_8859_1);
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(wanted)) {
                    return true;
                }
            }
        }
        return false;
    }

    @Test
    void whatIsNotAsTheLogSignedItIsNotRestored() throws IOException {
        Path persons = temp.resolve("person-keys");
        try (LocalGroup group = LocalGroup.start(config("data"))) {
            Records.appendSurely(group.ledger(), 3);
            makeAll(group, Optional.of(persons));
            Files.copy(persons, temp.resolve("older"));
            Records.appendSurely(group.ledger()); // as an erasure does
            makeAll(group, Optional.of(persons));
            assertThatThrownBy(() -> make("data", Optional.of(temp.resolve("backup/person-keys"))))
                    .hasMessageContaining("must not be stored in the backup");
            assertThatThrownBy(() -> make("data", Optional.of(temp.resolve("data/person-keys"))))
                    .as("the next backup would take the file with it")
                    .hasMessageContaining("must not be stored in the backup");
        }
        refused(config("data"), PLAIN, "is not empty");
        refused(
                config("restored"),
                new Backup.Wish(false, Optional.of(temp.resolve("older")), Optional.empty()),
                "bring back erased data");
        Path manifest = temp.resolve("backup/manifest");
        String sound = Files.readString(manifest);
        Files.writeString(manifest, sound.replace("\n4\n", "\n2\n"));
        refused(config("restored"), PLAIN, "not signed with the key");
        Files.writeString(manifest, sound);
        // Another log's entries under this one's checkpoint.
        try (LocalGroup other = LocalGroup.start(config("other"))) {
            Records.appendSurely(other.ledger(), 4);
            Records.await("a checkpoint on the disk", () -> written(other));
            Backup.make(config("other"), temp.resolve("of-other"), Optional.of(persons), "");
        }
        refused(config("restored"), new Backup.Wish(false, Optional.of(persons), Optional.empty()), "another log");
        Files.move(temp.resolve("backup/store"), temp.resolve("store"));
        Files.move(temp.resolve("other/voter-1/store"), temp.resolve("backup/store"));
        refused(config("restored"), PLAIN, "do not match the tree that the log signed");
        assertThat(temp.resolve("restored")).doesNotExist();
        assertThat(temp.resolve("restored.restoring")).doesNotExist();
        try (LocalGroup group = LocalGroup.start(config("data"))) {
            assertThatThrownBy(() -> make("data", Optional.empty())).hasMessageContaining("history differs");
            assertThat(group.ledger().head().size()).isEqualTo(4);
        }
    }

    /** Only the latest subject key file is retained. */
    @Test
    void keysOfPersonsServeABackupFromBeforeTheLogsKeyWasChanged() throws IOException {
        Optional<Path> persons = Optional.of(temp.resolve("person-keys"));
        try (LocalGroup group = LocalGroup.start(config("data"))) {
            Records.appendSurely(group.ledger());
            makeAll(group, persons);
        }
        Path earlier = Files.move(temp.resolve("backup"), temp.resolve("earlier"));
        LogKeys.Officer officer = new LogKeys.Officer("clerk.test", temp.resolve("clerk.p12"));
        Files.writeString(temp.resolve("data/officers.vkey"), LogKeys.officer(officer) + "\n");
        LogKeys.change(config("data"), new LogKeys.Reason.Routine(), List.of(officer), Clock.systemUTC());
        try (LocalGroup group = LocalGroup.start(config("data"))) {
            makeAll(group, persons);
        }

        Backup.Restored restored =
                Backup.restore(earlier, config("restored"), new Backup.Wish(false, persons, Optional.empty()));

        assertThat(restored.personKeys()).isTrue();
    }

    private void refused(QuorumConfig config, Backup.Wish wish, String why) {
        assertThatThrownBy(() -> Backup.restore(temp.resolve("backup"), config, wish))
                .isInstanceOf(LedgerException.class)
                .hasMessageContaining(why);
    }

    @Test
    void aNodeThatDoesNotRunIsToldOf() {
        try (LocalGroup group = LocalGroup.start(config("data"))) {
            Records.appendSurely(group.ledger());
        }
        assertThatThrownBy(() -> make("data", Optional.empty())).hasMessageContaining("No backup was made");
        assertThatThrownBy(() -> make("nothing", Optional.empty())).hasMessageContaining("there is no ledger");
    }

    @Test
    void aClustersNodeComesBackWithoutAVoteAndGetsFromTheOthersWhatItLacks() throws IOException {
        try (LocalNodes nodes = LocalNodes.found("chancery.test/log", temp)) {
            nodes.start("voter-1", "voter-2", "voter-3");
            nodes.append(10);
            byte[] key = Records.createSurely(nodes.get(nodes.leader()).personKeys(), "p-1");
            nodes.awaitEqualHeads();
            Records.await(
                    "its checkpoint",
                    () -> make("voter-3", Optional.empty()).checkpoint().head().size() >= 10);
            nodes.stop("voter-3");
            nodes.append(10);
            Files.move(nodes.folder("voter-3"), temp.resolve("lost"));
            Backup.Restored restored = Backup.restore(temp.resolve("backup"), config("voter-3"), PLAIN);
            assertThat(restored.ofCluster()).isTrue();
            nodes.running().put("voter-3", LocalGroup.start(config("voter-3")));
            nodes.awaitEqualHeads();
            Records.await(
                    "the keys of persons", () -> nodes.key("voter-3", "p-1").isPresent());
            assertThat(nodes.key("voter-3", "p-1")).contains(key);
        }
        // All other nodes are lost too.
        Backup.restore(
                temp.resolve("backup"), config("alone"), new Backup.Wish(true, Optional.empty(), Optional.empty()));
        try (LocalGroup alone = LocalGroup.start(config("alone"))) {
            assertThat(alone.ledger().head().size()).isGreaterThanOrEqualTo(10);
            PersonKeys persons = alone.personKeys();
            assertThat(persons.find("p-1")).isEmpty();
            Records.appendSurely(alone.ledger());
        }
    }
}
