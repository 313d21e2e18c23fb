package org.chancery.ledger.raft.backup;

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
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.chancery.ledger.AppendResult;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.SideLedgerService;
import org.chancery.ledger.SubjectKeyStore;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.log.KeystoreSecret;
import org.chancery.ledger.raft.backup.LedgerBackup.RestoreTarget;
import org.chancery.ledger.raft.cluster.MembershipEntryFixture;
import org.chancery.ledger.raft.group.LedgerClusterFixture;
import org.chancery.ledger.raft.group.LocalVoterGroup;
import org.chancery.ledger.raft.group.ShardLedgerFixture;
import org.chancery.ledger.raft.group.VoterGroupFixture;
import org.chancery.ledger.raft.keyadmin.LogKeyAdmin;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.ledger.raft.storage.VoterDirectory;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests backup of a running node, and restore. */
@Tag(Suite.FAULTS)
class BackupIT {

    private static final LedgerBackup.RestoreOptions DEFAULT_OPTIONS =
            new LedgerBackup.RestoreOptions(RestoreTarget.SAME_NODE, Optional.empty(), Optional.empty());

    @TempDir
    Path temp;

    private LedgerNodeConfig config(String directory) {
        return LedgerNodeConfig.singleMachine("chancery.test/log", temp.resolve(directory));
    }

    private LedgerBackup.BackupResult createBackup(String from, Optional<Path> subjectKeys) {
        return LedgerBackup.create(
                config(from),
                temp.resolve("backup"),
                BackupKeyFixture.in(temp).recipient(),
                subjectKeys,
                "CHANCERY_ZONE=UTC\n");
    }

    /** Waits until a signed checkpoint covers the latest entry, then creates a backup. */
    private LedgerBackup.BackupResult backUpAllEntries(LocalVoterGroup group, Optional<Path> subjectKeys) {
        group.ledger().receipt(group.ledger().head().size() - 1);
        VoterGroupFixture.await("a checkpoint on the disk", () -> isCheckpointPersisted(group));
        return createBackup("data", subjectKeys);
    }

    private static boolean isCheckpointPersisted(LocalVoterGroup group) {
        try {
            return Files.readString(group.slot("voter-1").directory().checkpoint())
                    .contains("\n" + group.ledger().head().root().base64() + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void backupOfARunningNodeRestoresThatNode() throws IOException {
        Path subjectKeysFile = temp.resolve("elsewhere/person-keys.age");
        TreeHead before;
        long term;
        byte[] key;
        byte[] encrypted;
        UUID id = new UUID(0, 1);
        try (LocalVoterGroup group = LocalVoterGroup.start(config("data"))) {
            Files.writeString(temp.resolve("data/node.properties"), "[ ]");
            VoterGroupFixture.appendWithRetry(group.ledger(), 300);
            assertThat(backUpAllEntries(group, Optional.empty()).newEntries()).isEqualTo(300);
            VoterGroupFixture.appendWithRetry(group.ledger(), 20);
            key = VoterGroupFixture.createKeyWithRetry(group.subjectKeys(), "p-1");
            VoterGroupFixture.createKeyWithRetry(group.subjectKeys(), "p-2");
            VoterGroupFixture.retry(() -> group.subjectKeys().erase("p-2"));
            encrypted = group.ledger().cipher().encrypt(id, new byte[] {1, 2, 3});
            LedgerBackup.BackupResult second = backUpAllEntries(group, Optional.of(subjectKeysFile));
            assertThat(second.newEntries()).isEqualTo(20);
            before = group.ledger().head();
            assertThat(second.checkpoint().head()).isEqualTo(before);
            term = group.ledger().leaf(319).term();
            VoterGroupFixture.appendWithRetry(group.ledger(), 5); // these are lost
            VoterGroupFixture.await("a checkpoint that tells of them", () -> isCheckpointPersisted(group));
            assertThat(permissions(temp.resolve("backup"))).containsOnly("rwx------", "rw-------");
            assertThat(containsSecret(temp.resolve("elsewhere"), key)).isFalse();
            BackupKeyFixture.in(temp).decryptAll(temp);
            assertThat(containsSecret(temp.resolve("backup"), key)).isFalse();
            assertThat(containsSecret(temp.resolve("elsewhere"), key)).isTrue();
        }
        Path latestCheckpoint = temp.resolve("data/voter-1/checkpoint");
        LedgerBackup.RestoreResult restored = LedgerBackup.restore(
                temp.resolve("backup"),
                BackupKeyFixture.in(temp).identity(),
                config("restored"),
                new LedgerBackup.RestoreOptions(
                        RestoreTarget.SAME_NODE, Optional.of(subjectKeysFile), Optional.of(latestCheckpoint)));
        assertThat(restored.lostEntries()).hasValue(5);
        assertThat(restored.subjectKeys()).isTrue();
        assertThat(Files.readString(temp.resolve("restored/node.properties"))).isEqualTo("[ ]");
        assertThat(temp.resolve("restored/settings.env")).hasContent("CHANCERY_ZONE=UTC");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(temp.resolve("restored"))))
                .isEqualTo("rwx------");
        try (LocalVoterGroup group = LocalVoterGroup.start(config("restored"))) {
            assertThat(group.ledger().head()).isEqualTo(before);
            assertThat(group.ledger().cipher().decrypt(id, encrypted)).containsExactly(1, 2, 3);
            assertThat(group.subjectKeys().find("p-1")).contains(key);
            assertThat(group.subjectKeys().isErased("p-2")).isTrue();
            AppendResult next = VoterGroupFixture.appendWithRetry(group.ledger());
            assertThat(next.index()).isEqualTo(before.size());
            assertThat(next.term()).isGreaterThan(term);
            VoterGroupFixture.awaitEqualHeads(group);
            group.stop("voter-2"); // each remaining voter has the full log
            assertThat(VoterGroupFixture.appendWithRetry(group.ledger()).index())
                    .isEqualTo(before.size() + 1);

            // The new Raft log lacks the restored data, so it cannot rebuild a voter.
            DataFiles.deleteRecursively(temp.resolve("restored/voter-2"));
            group.start("voter-2");
            VoterGroupFixture.awaitEqualHeads(group);
        }
    }

    @Test
    void sideLedgersAreRestoredWithTheMainLedger() {
        TreeHead before;
        try (LocalVoterGroup group = LocalVoterGroup.start(config("data"))) {
            Ledger main = group.ledger();
            Map<String, Object> fields =
                    VoterGroupFixture.retry(() -> main.sideLedgers().addLedgerFields("readings"));
            LedgerEntry added = MembershipEntryFixture.entry(SideLedgerService.ADDED, fields);
            VoterGroupFixture.retry(() -> main.append(added, main.writableTerm().orElse(0L)));
            VoterGroupFixture.await(
                    "it is kept", () -> main.sideLedgers().ledger("readings").isPresent());
            Ledger readings = main.sideLedgers().ledger("readings").orElseThrow();
            VoterGroupFixture.appendWithRetry(readings, 40);
            before = readings.head();
            Path checkpoint = temp.resolve("data/voter-1/sides/readings/checkpoint");
            VoterGroupFixture.await(
                    "a checkpoint on the disk",
                    () -> new String(DataFiles.read(checkpoint).orElseThrow(), StandardCharsets.UTF_8)
                            .contains(before.root().base64()));
            backUpAllEntries(group, Optional.empty());
        }
        LedgerBackup.restore(
                temp.resolve("backup"), BackupKeyFixture.in(temp).identity(), config("restored"), DEFAULT_OPTIONS);
        try (LocalVoterGroup group = LocalVoterGroup.start(config("restored"))) {
            Ledger readings = group.ledger().sideLedgers().ledger("readings").orElseThrow();
            assertThat(readings.head()).isEqualTo(before);
            assertThat(VoterGroupFixture.appendWithRetry(readings).index()).isEqualTo(40);
        }
    }

    @Test
    void backupIsEncrypted() throws IOException {
        try (LocalVoterGroup group = LocalVoterGroup.start(config("data"))) {
            VoterGroupFixture.appendWithRetry(group.ledger());
            backUpAllEntries(group, Optional.empty());
            assertThat(containsSecret(temp.resolve("backup"), "member.p12".getBytes(StandardCharsets.UTF_8)))
                    .isFalse();
            assertThat(containsSecret(
                            temp.resolve("backup"), group.ledger().leaf(0).publicPart()))
                    .isFalse();
            BackupKeyFixture other = BackupKeyFixture.in(temp.resolve("other"));
            assertThatThrownBy(() -> LedgerBackup.create(
                            config("data"), temp.resolve("backup"), other.recipient(), Optional.empty(), ""))
                    .hasMessageContaining("encrypted to another key");
            assertThatThrownBy(() -> LedgerBackup.restore(
                            temp.resolve("backup"), other.identity(), config("restored"), DEFAULT_OPTIONS))
                    .hasMessageContaining("not encrypted to the key");

            Path segment = temp.resolve("backup/store/0-1.age");
            byte[] altered = Files.readAllBytes(segment);
            altered[altered.length - 20] ^= 1;
            Files.write(segment, altered);
            assertRestoreRejected(config("restored"), DEFAULT_OPTIONS, "0-1.age cannot be read");
            Files.delete(segment);
            assertRestoreRejected(config("restored"), DEFAULT_OPTIONS, "do not match the tree");
            assertThat(createBackup("data", Optional.empty()).newEntries())
                    .as("the gap is filled")
                    .isOne();
        }
    }

    @Test
    void decryptedBackupHoldsNoCredential() throws IOException {
        List<String> credentials = List.of("node.token", "prometheus-token", "database.password");
        KeystoreSecret secret = KeystoreSecret.generate(temp.resolve("secret"));
        secret.applyTo(temp.resolve("data"));
        try (LocalVoterGroup group = LocalVoterGroup.start(config("data"))) {
            for (String file : credentials) {
                Files.writeString(temp.resolve("data").resolve(file), "bearer");
            }
            VoterGroupFixture.appendWithRetry(group.ledger());
            backUpAllEntries(group, Optional.empty());
        }
        assertRestoreRejected(config("restored"), DEFAULT_OPTIONS, "needs its keystore secret");
        secret.applyTo(temp.resolve("restored"));
        LedgerBackup.restore(
                temp.resolve("backup"), BackupKeyFixture.in(temp).identity(), config("restored"), DEFAULT_OPTIONS);
        KeystoreSecret.of("wrong".repeat(8)).applyTo(temp.resolve("restored"));
        assertThatThrownBy(() -> LocalVoterGroup.start(config("restored"))).hasMessageContaining("does not unlock");
        secret.applyTo(temp.resolve("restored"));
        try (LocalVoterGroup group = LocalVoterGroup.start(config("restored"))) {
            assertThat(temp.resolve("data/log.vkey")).hasContent(group.verifierKey());
        }
        byte[] secretText = Files.readString(temp.resolve("secret")).strip().getBytes(StandardCharsets.UTF_8);
        assertThat(containsSecret(temp.resolve("restored"), secretText)).isFalse();
        assertThat(credentials)
                .noneMatch(file -> Files.exists(temp.resolve("restored").resolve(file)));
    }

    private static Set<String> permissions(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            Set<String> permissions = new TreeSet<>();
            for (Path file : files.toList()) {
                permissions.add(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
            }
            return permissions;
        }
    }

    private static boolean containsSecret(Path directory, byte[] secret) throws IOException {
        String wanted = new String(secret, StandardCharsets.ISO_8859_1);
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(wanted)) {
                    return true;
                }
            }
        }
        return false;
    }

    @Test
    void alteredBackupIsNotRestored() throws IOException {
        Path subjectKeys = temp.resolve("person-keys");
        try (LocalVoterGroup group = LocalVoterGroup.start(config("data"))) {
            VoterGroupFixture.appendWithRetry(group.ledger(), 3);
            backUpAllEntries(group, Optional.of(subjectKeys));
            Files.copy(subjectKeys, temp.resolve("older"));
            VoterGroupFixture.appendWithRetry(group.ledger()); // as an erasure does
            backUpAllEntries(group, Optional.of(subjectKeys));
            assertThatThrownBy(() -> createBackup("data", Optional.of(temp.resolve("backup/person-keys"))))
                    .hasMessageContaining("must not be stored in the backup");
            assertThatThrownBy(() -> createBackup("data", Optional.of(temp.resolve("data/person-keys"))))
                    .as("the next backup would take the file with it")
                    .hasMessageContaining("must not be stored in the backup");
        }
        assertRestoreRejected(config("data"), DEFAULT_OPTIONS, "is not empty");
        assertRestoreRejected(
                config("restored"),
                new LedgerBackup.RestoreOptions(
                        RestoreTarget.SAME_NODE, Optional.of(temp.resolve("older")), Optional.empty()),
                "bring back erased data");
        Path manifest = temp.resolve("backup/manifest");
        String intact = Files.readString(manifest);
        Files.writeString(manifest, intact.replace("\n4\n", "\n2\n"));
        assertRestoreRejected(config("restored"), DEFAULT_OPTIONS, "not signed with the key");
        Files.writeString(manifest, intact);
        // Another log's entries under this one's checkpoint.
        try (LocalVoterGroup other = LocalVoterGroup.start(config("other"))) {
            VoterGroupFixture.appendWithRetry(other.ledger(), 4);
            VoterGroupFixture.await("a checkpoint on the disk", () -> isCheckpointPersisted(other));
            LedgerBackup.create(
                    config("other"),
                    temp.resolve("of-other"),
                    BackupKeyFixture.in(temp).recipient(),
                    Optional.of(subjectKeys),
                    "");
        }
        assertRestoreRejected(
                config("restored"),
                new LedgerBackup.RestoreOptions(RestoreTarget.SAME_NODE, Optional.of(subjectKeys), Optional.empty()),
                "another log");
        Files.move(temp.resolve("backup/store"), temp.resolve("store"));
        Files.move(temp.resolve("of-other/store"), temp.resolve("backup/store"));
        assertRestoreRejected(config("restored"), DEFAULT_OPTIONS, "do not match the tree that the log signed");
        assertThat(temp.resolve("restored")).doesNotExist();
        assertThat(temp.resolve("restored.restoring")).doesNotExist();
        try (LocalVoterGroup group = LocalVoterGroup.start(config("data"))) {
            assertThatThrownBy(() -> createBackup("data", Optional.empty())).hasMessageContaining("history differs");
            assertThat(group.ledger().head().size()).isEqualTo(4);
        }
    }

    /** Only the latest subject key file is retained. */
    @Test
    void subjectKeysWorkWithABackupFromBeforeALogKeyChange() throws IOException {
        Optional<Path> subjectKeys = Optional.of(temp.resolve("person-keys"));
        try (LocalVoterGroup group = LocalVoterGroup.start(config("data"))) {
            VoterGroupFixture.appendWithRetry(group.ledger());
            backUpAllEntries(group, subjectKeys);
        }
        Path earlier = Files.move(temp.resolve("backup"), temp.resolve("earlier"));
        LogKeyAdmin.Officer officer = new LogKeyAdmin.Officer("clerk.test", temp.resolve("clerk.p12"));
        Files.writeString(temp.resolve("data/officers.vkey"), LogKeyAdmin.loadOrCreateOfficerKey(officer) + "\n");
        LogKeyAdmin.rotate(config("data"), new LogKeyAdmin.Reason.Routine(), List.of(officer), Clock.systemUTC());
        try (LocalVoterGroup group = LocalVoterGroup.start(config("data"))) {
            backUpAllEntries(group, subjectKeys);
        }

        LedgerBackup.RestoreResult restored = LedgerBackup.restore(
                earlier,
                BackupKeyFixture.in(temp).identity(),
                config("restored"),
                new LedgerBackup.RestoreOptions(RestoreTarget.SAME_NODE, subjectKeys, Optional.empty()));

        assertThat(restored.subjectKeys()).isTrue();
    }

    private void assertRestoreRejected(LedgerNodeConfig config, LedgerBackup.RestoreOptions options, String reason) {
        assertThatThrownBy(() -> LedgerBackup.restore(
                        temp.resolve("backup"), BackupKeyFixture.in(temp).identity(), config, options))
                .isInstanceOf(LedgerException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void stoppedNodeIsReported() {
        try (LocalVoterGroup group = LocalVoterGroup.start(config("data"))) {
            VoterGroupFixture.appendWithRetry(group.ledger());
        }
        assertThatThrownBy(() -> createBackup("data", Optional.empty())).hasMessageContaining("No backup was made");
        assertThatThrownBy(() -> createBackup("nothing", Optional.empty())).hasMessageContaining("there is no ledger");
    }

    @Test
    void restoredClusterNodeStartsAsNonVoterAndCatchesUp() throws IOException {
        try (LedgerClusterFixture nodes = LedgerClusterFixture.bootstrap("chancery.test/log", temp)) {
            nodes.start("voter-1", "voter-2", "voter-3");
            nodes.append(10);
            byte[] key = VoterGroupFixture.createKeyWithRetry(
                    nodes.get(nodes.leader()).subjectKeys(), "p-1");
            nodes.awaitEqualHeads();
            VoterGroupFixture.await(
                    "its checkpoint",
                    () -> createBackup("voter-3", Optional.empty())
                                    .checkpoint()
                                    .head()
                                    .size()
                            >= 10);
            nodes.stop("voter-3");
            nodes.append(10);
            Files.move(nodes.directory("voter-3"), temp.resolve("lost"));
            LedgerBackup.RestoreResult restored = LedgerBackup.restore(
                    temp.resolve("backup"), BackupKeyFixture.in(temp).identity(), config("voter-3"), DEFAULT_OPTIONS);
            assertThat(restored.clustered()).isTrue();
            nodes.running().put("voter-3", LocalVoterGroup.start(config("voter-3")));
            nodes.awaitEqualHeads();
            VoterGroupFixture.await(
                    "the keys of persons",
                    () -> nodes.findSubjectKey("voter-3", "p-1").isPresent());
            assertThat(nodes.findSubjectKey("voter-3", "p-1")).contains(key);
        }
        // All other nodes are lost too.
        LedgerBackup.restore(
                temp.resolve("backup"),
                BackupKeyFixture.in(temp).identity(),
                config("alone"),
                new LedgerBackup.RestoreOptions(RestoreTarget.STANDALONE, Optional.empty(), Optional.empty()));
        try (LocalVoterGroup alone = LocalVoterGroup.start(config("alone"))) {
            assertThat(alone.ledger().head().size()).isGreaterThanOrEqualTo(10);
            SubjectKeyStore subjectKeys = alone.subjectKeys();
            assertThat(subjectKeys.find("p-1")).isEmpty();
            VoterGroupFixture.appendWithRetry(alone.ledger());
        }
    }

    @Test
    void wholeClusterIsRestoredAndThenSurvivesTheLossOfANode() throws IOException {
        ShardLedgerFixture east = new ShardLedgerFixture("east");
        Optional<Path> subjectKeys = Optional.of(temp.resolve("elsewhere/keys.age"));
        List<String> all = List.of("voter-1", "voter-2", "voter-3");
        try (LedgerClusterFixture nodes = LedgerClusterFixture.bootstrap("chancery.test/log", temp)) {
            Supplier<AppendResult> appendToShard = () -> VoterGroupFixture.retry(() -> nodes.running().values().stream()
                    .map(node -> east.awaitLedger(node.ledger()))
                    .filter(shard -> shard.writableTerm().isPresent())
                    .findFirst()
                    .map(VoterGroupFixture::appendWithRetry)
                    .orElseThrow(() -> new LedgerException.NoQuorum("no leader yet")));
            nodes.start(all.toArray(String[]::new));
            nodes.append(VoterGroupFixture.retry(() -> east.creationEntry(nodes.ledger("voter-1"))));
            long shardTerm = appendToShard.get().term();
            byte[] key = VoterGroupFixture.createKeyWithRetry(
                    nodes.get(nodes.leader()).subjectKeys(), "p-1");
            nodes.append(9);
            nodes.awaitEqualHeads();
            TreeHead before = nodes.ledger("voter-3").head();
            VoterGroupFixture.await(
                    "a complete backup",
                    () -> createBackup("voter-3", subjectKeys)
                            .checkpoint()
                            .head()
                            .equals(before));
            all.forEach(nodes::stop);
            all.forEach(node -> DataFiles.deleteRecursively(nodes.directory(node)));

            LedgerBackup.restore(
                    temp.resolve("backup"),
                    BackupKeyFixture.in(temp).identity(),
                    config("new"),
                    new LedgerBackup.RestoreOptions(RestoreTarget.CLUSTER, subjectKeys, Optional.empty()));
            for (String node : all) {
                Files.move(temp.resolve("new").resolve(node.replace("voter", "node")), nodes.directory(node));
            }
            nodes.start(all.toArray(String[]::new));

            assertThat(nodes.ledger("voter-1").head()).isEqualTo(before);
            nodes.append(1);
            assertThat(appendToShard.get().term()).isGreaterThan(shardTerm);
            assertThat(VoterGroupFixture.retry(
                                    () -> nodes.ledger(nodes.leader()).receipt(10))
                            .text())
                    .contains("witness");

            nodes.stop("voter-2");
            VoterDirectory lost = new VoterDirectory(nodes.directory("voter-2").resolve("voter-2"));
            List.of(lost.store(), lost.raft(), lost.sideLedgers(), lost.subjectsDirectory())
                    .forEach(DataFiles::deleteRecursively);
            nodes.append(1);
            nodes.start("voter-2");
            nodes.awaitEqualHeads();
            VoterGroupFixture.await(
                    "its shard",
                    () -> east.awaitLedger(nodes.ledger("voter-2")).head().size() == 2);
            assertThat(nodes.findSubjectKey("voter-2", "p-1")).contains(key);
        }
    }
}
