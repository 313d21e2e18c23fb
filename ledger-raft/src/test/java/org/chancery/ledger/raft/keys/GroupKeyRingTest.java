package org.chancery.ledger.raft.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.raft.membership.MemberKey;
import org.chancery.ledger.raft.storage.VoterDirectory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GroupKeyRingTest {

    private static final UUID RECORD = UUID.randomUUID();
    private static final byte[] PLAIN = {1, 2, 3};

    @TempDir
    Path data;

    @Test
    void everyMemberDecryptsWhatAnotherEncrypted() {
        byte[] encrypted =
                new AesGcmGroupCipher(GroupKeyRing.distribute(members("a", "b", "c"), false)).encrypt(RECORD, PLAIN);
        assertThat(new AesGcmGroupCipher(GroupKeyRing.distribute(members("c"), true)).decrypt(RECORD, encrypted))
                .isEqualTo(PLAIN);
    }

    @Test
    void newGenerationIsInstalledByAllMembersOrByNone() {
        List<GroupKeyRing.Member> members = members("a", "b", "c");
        GroupKeyRing ring = GroupKeyRing.distribute(members, false);
        Map<String, X509Certificate> certificates = members.stream()
                .collect(Collectors.toMap(
                        GroupKeyRing.Member::id, member -> member.key().certificate()));
        GroupKeyRing.WrappedGeneration honest = GroupKeyRing.newGeneration(certificates);
        Map<String, String> wrapped = new HashMap<>(honest.wrapped());
        wrapped.put(
                "b",
                GroupKeyRing.wrapForAll(honest.generation(), new byte[32], certificates)
                        .wrapped()
                        .get("b"));
        GroupKeyRing.WrappedGeneration split = new GroupKeyRing.WrappedGeneration(honest.generation(), wrapped);

        for (GroupKeyRing.Member member : members) {
            assertThatThrownBy(() -> ring.install(member, split, certificates)).hasMessageContaining("the same key");
            assertThat(ring.install(member, honest, certificates).names()).endsWith(honest.generation());
        }
    }

    @Test
    void alteredPartOrAnotherRecordIsRejected() {
        AesGcmGroupCipher cipher = new AesGcmGroupCipher(GroupKeyRing.distribute(members("a"), false));
        byte[] encrypted = cipher.encrypt(RECORD, PLAIN);
        assertThatThrownBy(() -> cipher.decrypt(UUID.randomUUID(), encrypted))
                .isInstanceOf(LedgerException.Unreadable.class);
        for (int i = 0; i < encrypted.length; i++) {
            byte[] altered = encrypted.clone();
            altered[i] ^= 1;
            assertThatThrownBy(() -> cipher.decrypt(RECORD, altered)).isInstanceOf(LedgerException.Unreadable.class);
        }
        assertThatThrownBy(() -> cipher.decrypt(RECORD, new byte[5])).isInstanceOf(LedgerException.Unreadable.class);
    }

    @Test
    void newGenerationEncryptsAndTheOldOneStillDecrypts() {
        List<GroupKeyRing.Member> members = members("a", "b");
        byte[] old = new AesGcmGroupCipher(GroupKeyRing.distribute(members, false)).encrypt(RECORD, PLAIN);
        AesGcmGroupCipher rotated = new AesGcmGroupCipher(GroupKeyRing.rotate(members));
        byte[] fresh = rotated.encrypt(RECORD, PLAIN);
        assertThat(Arrays.copyOf(fresh, 9)).isNotEqualTo(Arrays.copyOf(old, 9));
        AesGcmGroupCipher reopened = new AesGcmGroupCipher(GroupKeyRing.distribute(members("b"), true));
        assertThat(reopened.decrypt(RECORD, old)).isEqualTo(PLAIN);
        assertThat(reopened.decrypt(RECORD, fresh)).isEqualTo(PLAIN);
        assertThat(reopened.encrypt(RECORD, PLAIN)).startsWith(Arrays.copyOf(fresh, 9));
    }

    @Test
    void replacedKeyCannotDecryptNewData() throws IOException {
        List<GroupKeyRing.Member> members = members("a", "b");
        byte[] old = new AesGcmGroupCipher(GroupKeyRing.distribute(members, false)).encrypt(RECORD, PLAIN);
        VoterDirectory stolen = new VoterDirectory(data.resolve("stolen"));
        stolen.create();
        for (String file : List.of("member.p12", "member.p12.password", "group.keys")) {
            Files.copy(data.resolve("b/keys").resolve(file), stolen.keys().resolve(file));
        }
        MemberKey.replace(members.getLast().directory().memberKey(), "b");
        byte[] fresh = new AesGcmGroupCipher(GroupKeyRing.rotate(members("a", "b"))).encrypt(RECORD, PLAIN);

        GroupKeyRing.Member thief =
                new GroupKeyRing.Member("b", stolen, MemberKey.loadOrCreate(stolen.memberKey(), "b"));
        AesGcmGroupCipher before = new AesGcmGroupCipher(GroupKeyRing.distribute(List.of(thief), true));
        assertThat(before.decrypt(RECORD, old)).isEqualTo(PLAIN);
        assertThatThrownBy(() -> before.decrypt(RECORD, fresh)).isInstanceOf(LedgerException.Unreadable.class);
        Files.copy(data.resolve("b/keys/group.keys"), stolen.groupKeys(), StandardCopyOption.REPLACE_EXISTING);
        assertThatThrownBy(() -> GroupKeyRing.distribute(List.of(thief), true))
                .as("the new file is not for the old key")
                .isInstanceOf(LedgerException.Unavailable.class);
        for (String member : List.of("a", "b")) {
            AesGcmGroupCipher cipher = new AesGcmGroupCipher(GroupKeyRing.distribute(members(member), true));
            assertThat(cipher.decrypt(RECORD, old)).isEqualTo(PLAIN);
            assertThat(cipher.decrypt(RECORD, fresh)).isEqualTo(PLAIN);
        }
    }

    @Test
    void removedMemberCannotDecryptNewData() {
        GroupKeyRing.distribute(members("a", "b", "c"), false);
        byte[] fresh = new AesGcmGroupCipher(GroupKeyRing.rotate(members("a", "b"))).encrypt(RECORD, PLAIN);
        AesGcmGroupCipher left = new AesGcmGroupCipher(GroupKeyRing.distribute(members("c"), true));
        assertThatThrownBy(() -> left.decrypt(RECORD, fresh)).isInstanceOf(LedgerException.Unreadable.class);
    }

    @Test
    void keysAreRewrappedForAMemberThatLostItsDirectory() throws IOException {
        byte[] encrypted =
                new AesGcmGroupCipher(GroupKeyRing.distribute(members("a", "b"), false)).encrypt(RECORD, PLAIN);
        try (Stream<Path> keys = Files.list(data.resolve("a/keys"))) {
            for (Path key : keys.toList()) {
                Files.delete(key);
            }
        }
        GroupKeyRing.distribute(members("a", "b"), true);
        assertThat(new AesGcmGroupCipher(GroupKeyRing.distribute(members("a"), true)).decrypt(RECORD, encrypted))
                .isEqualTo(PLAIN);
    }

    @Test
    void keysInUseAreNotRecreated() throws IOException {
        GroupKeyRing.distribute(members("a", "b"), false);
        for (String member : List.of("a", "b")) {
            Files.delete(data.resolve(member).resolve("keys/member.p12"));
        }
        assertThatThrownBy(() -> GroupKeyRing.distribute(members("a", "b"), true))
                .isInstanceOf(LedgerException.Unavailable.class)
                .hasMessageContaining("group.keys")
                .hasMessageContaining("backup");
    }

    @Test
    void wrappedKeyIsForOneMemberAndOnePurpose() {
        List<GroupKeyRing.Member> members = members("a", "b");
        byte[] wrapped = MemberKey.wrap(members.getFirst().key().publicKey(), new byte[] {1}, PLAIN);
        assertThat(members.getFirst().key().unwrap(wrapped, new byte[] {1})).isEqualTo(PLAIN);
        assertThatThrownBy(() -> members.getFirst().key().unwrap(wrapped, new byte[] {2}))
                .isInstanceOf(LedgerException.Unreadable.class);
        assertThatThrownBy(() -> members.getLast().key().unwrap(wrapped, new byte[] {1}))
                .isInstanceOf(LedgerException.Unreadable.class);
    }

    @Test
    void corruptKeyFileIsRestoredFromOtherMembers() throws IOException {
        List<GroupKeyRing.Member> members = members("a", "b");
        byte[] encrypted = new AesGcmGroupCipher(GroupKeyRing.distribute(members, false)).encrypt(RECORD, PLAIN);
        Path file = members.getFirst().directory().groupKeys();
        int version = Files.readString(file).indexOf('1');
        for (int at = 0; at < Files.size(file); at += at < 24 ? 1 : 5) {
            byte[] corrupted = Files.readAllBytes(file);
            corrupted[at] ^= 2;
            Files.write(file, corrupted);
            if (at == version || at == version + 1) {
                assertThatThrownBy(() -> GroupKeyRing.distribute(members, true))
                        .isInstanceOf(LedgerException.Unavailable.class)
                        .hasMessageContaining(file.toString());
                Files.delete(file);
            }
            GroupKeyRing.distribute(members, true);
            assertThat(new AesGcmGroupCipher(GroupKeyRing.distribute(members.subList(0, 1), true))
                            .decrypt(RECORD, encrypted))
                    .as("byte " + at)
                    .isEqualTo(PLAIN);
        }
    }

    private List<GroupKeyRing.Member> members(String... ids) {
        return Stream.of(ids)
                .map(id -> {
                    VoterDirectory directory = new VoterDirectory(data.resolve(id));
                    directory.create();
                    return new GroupKeyRing.Member(id, directory, MemberKey.loadOrCreate(directory.memberKey(), id));
                })
                .toList();
    }
}
