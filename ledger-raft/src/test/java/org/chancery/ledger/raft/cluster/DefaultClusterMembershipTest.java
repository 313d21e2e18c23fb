package org.chancery.ledger.raft.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.chancery.ledger.ClusterMembership;
import org.chancery.ledger.ClusterMembership.Node;
import org.chancery.ledger.GroupCipher;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.MembershipChange;
import org.chancery.ledger.NodeRole;
import org.chancery.ledger.SignedApproval;
import org.chancery.ledger.SigningConfig;
import org.chancery.ledger.raft.keys.GroupKeyManager;
import org.chancery.ledger.raft.membership.ClusterFile;
import org.chancery.ledger.raft.membership.ClusterNodeRegistry;
import org.chancery.ledger.raft.voter.GroupTopology;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how members apply membership changes from the log, without running Raft. */
class DefaultClusterMembershipTest {

    private static final String ORIGIN = "chancery.test/roster";

    @TempDir
    Path temp;

    private final List<Member> members = new ArrayList<>();
    private String newcomer;

    /** The node list and keys of one running node. */
    private record Member(DefaultClusterMembership membership, ClusterNodeRegistry nodes, GroupKeyManager keys) {
        static Member of(Path data) {
            LedgerNodeConfig config = new LedgerNodeConfig(ORIGIN, data, List.of(), Duration.ZERO, 0);
            GroupTopology topology = GroupTopology.of(config);
            GroupKeyManager keys = new GroupKeyManager(config, topology.localVoters(), topology.nodes());
            ClusterNodeRegistry nodes = topology.nodes().orElseThrow();
            return new Member(
                    new DefaultClusterMembership(nodes, topology.localVoters().getFirst(), keys), nodes, keys);
        }

        List<String> ids() {
            return membership.nodes().stream().map(Node::id).toList();
        }

        GroupCipher cipher() {
            return keys.cipher();
        }
    }

    @BeforeEach
    void bootstrap() {
        List<ClusterSetup.NodeSpec> topology = new ArrayList<>();
        for (int node = 1; node <= 3; node++) {
            topology.add(new ClusterSetup.NodeSpec(temp.resolve("node-" + node), "127.0.0.1", 7_000 + node));
        }
        ClusterSetup.bootstrap(ORIGIN, topology, SigningConfig.ED25519_ONLY);
        topology.forEach(spec -> members.add(Member.of(spec.data())));
        newcomer = ClusterSetup.join(
                        temp.resolve("node-4"), ClusterFile.pathIn(temp.resolve("node-1")), "127.0.0.1", 7_004)
                .change();
    }

    private ClusterMembership membershipOf(int node) {
        return members.get(node - 1).membership();
    }

    private void applyToAll(Map<String, Object> fields) {
        members.forEach(member -> member.membership().onEntry(MembershipEntryFixture.publicPart(fields)));
    }

    private void assertUnchanged() {
        assertThat(members).allSatisfy(member -> {
            assertThat(member.membership().version()).isZero();
            assertThat(member.ids()).containsExactly("voter-1", "voter-2", "voter-3");
        });
    }

    @Test
    void changeSignedByTwoPeopleAtTwoMembersIsApplied() {
        applyToAll(MembershipEntryFixture.approvedChange(membershipOf(1), membershipOf(2), newcomer));
        assertThat(members).allSatisfy(member -> {
            assertThat(member.ids()).containsExactly("voter-1", "voter-2", "voter-3", "voter-4");
            assertThat(member.nodes().trustedCertificates()).hasSize(4);
        });
        Member restarted = Member.of(temp.resolve("node-2"));
        assertThat(restarted.ids()).hasSize(4);
        assertThat(restarted.membership().version()).isOne();
    }

    @Test
    void roleChangesPersistAndLeaveOneEngine() {
        applyToAll(MembershipEntryFixture.approvedChange(membershipOf(1), membershipOf(1), "role voter-1 standby"));
        assertUnchanged();
        applyToAll(MembershipEntryFixture.approvedChange(membershipOf(1), membershipOf(2), "role voter-2 standby"));
        applyToAll(MembershipEntryFixture.approvedChange(membershipOf(1), membershipOf(2), "role voter-3 standby"));
        applyToAll(MembershipEntryFixture.approvedChange(membershipOf(1), membershipOf(2), "upgrade 2"));
        assertThat(membershipOf(3).version()).isEqualTo(3);
        assertThat(Member.of(temp.resolve("node-2")).membership().nodes())
                .extracting(Node::role)
                .containsExactly(NodeRole.ENGINE, NodeRole.STANDBY, NodeRole.STANDBY);
        assertRejected("no-engine", "role voter-1 standby");
        assertRejected("no-engine", "role voter-1 log-only");
        assertRejected("no-engine", "remove voter-1");
        applyToAll(MembershipEntryFixture.approvedChange(membershipOf(1), membershipOf(2), "role voter-2 engine"));
        applyToAll(MembershipEntryFixture.approvedChange(membershipOf(1), membershipOf(2), "remove voter-3"));
        assertThat(Member.of(temp.resolve("node-2")).nodes().current().roles()).isEmpty();
    }

    @Test
    void twoNodesKeepADatabase() {
        applyToAll(MembershipEntryFixture.approvedChange(membershipOf(1), membershipOf(2), "role voter-3 log-only"));
        assertThat(ClusterSetup.isLogOnly(temp.resolve("node-3"))).isTrue();
        assertThat(ClusterSetup.isLogOnly(temp.resolve("node-2"))).isFalse();
        assertRejected("too-few-databases", "role voter-2 log-only");
        assertRejected("too-few-databases", "remove voter-2");
        applyToAll(MembershipEntryFixture.approvedChange(membershipOf(1), membershipOf(2), "role voter-2 log-only"));
        assertThat(membershipOf(3).version())
                .as("nor is it followed if a leader writes it")
                .isOne();
        applyToAll(MembershipEntryFixture.approvedChange(membershipOf(1), membershipOf(2), "role voter-3 standby"));
        assertThat(ClusterSetup.isLogOnly(temp.resolve("node-3"))).isFalse();
    }

    /** Raft redelivers entries after a crash, and a leader may append a retried request twice. */
    @Test
    void changeIsAppliedOnce() {
        Map<String, Object> fields = MembershipEntryFixture.approvedChange(membershipOf(1), membershipOf(2), newcomer);
        applyToAll(fields);
        applyToAll(MembershipEntryFixture.approvedChange(membershipOf(1), membershipOf(3), "remove voter-4"));
        applyToAll(fields);
        assertThat(members)
                .allSatisfy(member -> assertThat(member.ids()).containsExactly("voter-1", "voter-2", "voter-3"));
    }

    @Test
    void onePersonOrOneMemberCannotApproveAChange() {
        MembershipChange change = new MembershipChange(0, List.of(newcomer));
        SignedApproval proposed = membershipOf(1).propose(change, "p-1");
        SignedApproval samePerson = membershipOf(2).confirm(change, proposed, "p-1");
        SignedApproval sameMember = membershipOf(1).confirm(change, proposed, "p-2");
        assertThat(membershipOf(1).validate(change, proposed, samePerson))
                .hasValueSatisfying(rejection -> assertThat(rejection.code()).isEqualTo("same-person"));
        assertThat(membershipOf(1).validate(change, proposed, sameMember))
                .hasValueSatisfying(rejection -> assertThat(rejection.code()).isEqualTo("same-member"));
        applyToAll(membershipOf(1).transitionFields(change, proposed, samePerson));
        applyToAll(membershipOf(1).transitionFields(change, proposed, sameMember));
        assertUnchanged();
    }

    /** A compromised member can append anything, but can sign only with its own key. */
    @Test
    void memberCannotSignForAnotherOne() {
        MembershipChange change = new MembershipChange(0, List.of(newcomer));
        SignedApproval proposed = membershipOf(1).propose(change, "p-1");
        SignedApproval confirmed = membershipOf(1).confirm(change, proposed, "p-2");
        applyToAll(membershipOf(1)
                .transitionFields(
                        change, proposed, new SignedApproval(confirmed.by(), "voter-2", confirmed.signature())));
        applyToAll(membershipOf(1)
                .transitionFields(
                        change, proposed, new SignedApproval(confirmed.by(), "voter-4", confirmed.signature())));
        assertUnchanged();
    }

    @Test
    void signedChangeCannotBeAltered() {
        String other = ClusterSetup.join(
                        temp.resolve("stranger"), ClusterFile.pathIn(temp.resolve("node-1")), "127.0.0.1", 7_004)
                .change();
        Map<String, Object> fields = MembershipEntryFixture.approvedChange(membershipOf(1), membershipOf(2), newcomer);
        for (List<String> tampered : List.of(
                List.of(other),
                List.of(newcomer.replace("127.0.0.1:7004", "127.0.0.1:7005")),
                List.of(newcomer.replace("voter-4", "voter-5")),
                List.of(newcomer, "remove voter-3"))) {
            Map<String, Object> forged = new TreeMap<>(fields);
            forged.put("changes", tampered);
            applyToAll(forged);
        }
        assertUnchanged();
        applyToAll(fields);
        assertThat(membershipOf(1).version()).isOne();
    }

    /** A confirmation of one proposal is not valid for another proposal with the same text. */
    @Test
    void confirmationCountsForOneProposalOnly() {
        MembershipChange change = new MembershipChange(0, List.of(newcomer));
        SignedApproval declined = membershipOf(1).propose(change, "p-1");
        SignedApproval confirmed = membershipOf(2).confirm(change, declined, "p-2");
        applyToAll(membershipOf(1).transitionFields(change, membershipOf(1).propose(change, "p-1"), confirmed));
        assertUnchanged();
    }

    @Test
    void onlyRemainingMembersCanReadNewData() {
        UUID record = UUID.randomUUID();
        byte[] before = members.get(0).cipher().encrypt(record, new byte[] {1});
        applyToAll(MembershipEntryFixture.approvedChange(membershipOf(1), membershipOf(2), "remove voter-3"));
        byte[] after = members.get(0).cipher().encrypt(record, new byte[] {2});
        assertThat(members.get(1).cipher().decrypt(record, after)).containsExactly(2);
        assertThat(members.get(1).cipher().decrypt(record, before)).containsExactly(1);
        assertThatThrownBy(() -> members.get(2).cipher().decrypt(record, after))
                .isInstanceOf(LedgerException.Unreadable.class);
        assertThat(Member.of(temp.resolve("node-2")).cipher().decrypt(record, after))
                .containsExactly(2);
        assertThatThrownBy(() -> Member.of(temp.resolve("node-3"))).hasMessageContaining("was removed");
    }

    /** A leader could omit the new key so that the removed node can still decrypt new records. */
    @Test
    void removalRequiresANewGroupKey() {
        Map<String, Object> fields = new TreeMap<>(
                MembershipEntryFixture.approvedChange(membershipOf(1), membershipOf(2), "remove voter-3"));
        fields.remove("keys");
        applyToAll(fields);
        fields.put("keys", Map.of("voter-1", "AAAA"));
        applyToAll(fields);
        assertUnchanged();
    }

    /** Such a change would otherwise crash every node that applies it, on every start. */
    @Test
    void changeWithUnreadableKeysIsNotApplied() {
        Map<String, Object> fields = new TreeMap<>(
                MembershipEntryFixture.approvedChange(membershipOf(1), membershipOf(2), "remove voter-3"));
        for (String key : List.of("no Base64!", "AAAA", "")) {
            fields.put("keys", Map.of("voter-1", key, "voter-2", key));
            applyToAll(fields);
        }
        assertUnchanged();
    }

    /** The removed node is needed until the new configuration is committed, and is rejected afterwards. */
    @Test
    void removedMemberIsAdmittedOnlyWhileItVotes() {
        ClusterNodeRegistry nodes = members.get(0).nodes();
        nodes.setVoters(Set.of("voter-1", "voter-2", "voter-3"));
        applyToAll(MembershipEntryFixture.approvedChange(membershipOf(1), membershipOf(2), "remove voter-3"));
        assertThat(nodes.trustedCertificates()).hasSize(3);
        nodes.setVoters(Set.of("voter-1", "voter-2"));
        assertThat(nodes.trustedCertificates()).hasSize(2);
    }

    /** The replaced node may be the leader, which must bring the new node up to date. */
    @Test
    void newNodeAdmitsItsPredecessorUntilItVotes() {
        applyToAll(MembershipEntryFixture.approvedChange(membershipOf(1), membershipOf(2), newcomer, "remove voter-3"));
        ClusterNodeRegistry newNodeView = new ClusterNodeRegistry(
                temp.resolve("node-4"), members.get(0).nodes().current());
        assertThat(newNodeView.trustedCertificates()).hasSize(4);
        newNodeView.setVoters(Set.of("voter-1", "voter-2", "voter-4"));
        assertThat(newNodeView.trustedCertificates()).hasSize(3);
    }

    /** A long-removed node could otherwise connect after startup, before Raft reports the voters. */
    @Test
    void replacedMemberIsNotAdmittedByARestartedNode() {
        applyToAll(MembershipEntryFixture.approvedChange(membershipOf(1), membershipOf(2), newcomer, "remove voter-3"));
        assertThat(Member.of(temp.resolve("node-2")).nodes().trustedCertificates())
                .hasSize(3);
    }

    /** A compromised leader can change the Raft configuration without approval. The other voters then stop. */
    @Test
    void unapprovedRaftConfigurationStopsAVoter() {
        DefaultClusterMembership here = members.get(0).membership();
        here.onConfiguration(voters(List.of("voter-1", "voter-2", "voter-3")));
        assertThatThrownBy(() -> here.onConfiguration(voters(List.of("voter-1", "voter-2", "voter-3", "voter-4"))))
                .isInstanceOf(LedgerException.Unavailable.class)
                .hasMessageContaining("voter-4 votes, but no ledger entry");
        assertThatThrownBy(() -> here.onConfiguration(voters(List.of("voter-1", "voter-2"))))
                .isInstanceOf(LedgerException.Unavailable.class)
                .hasMessageContaining("voter-3 no longer votes");
        applyToAll(MembershipEntryFixture.approvedChange(membershipOf(1), membershipOf(2), newcomer, "remove voter-3"));
        here.onConfiguration(voters(List.of("voter-1", "voter-2", "voter-3", "voter-4")));
        here.onConfiguration(voters(List.of("voter-1", "voter-2", "voter-4")));
    }

    private static RaftConfigurationProto voters(List<String> ids) {
        RaftConfigurationProto.Builder voters = RaftConfigurationProto.newBuilder();
        ids.forEach(id -> voters.addPeers(RaftPeerProto.newBuilder().setId(ByteString.copyFromUtf8(id))));
        return voters.build();
    }

    @Test
    void invalidChangeIsRejectedWithItsReason() {
        assertRejected("unreadable", "add voter-4");
        assertRejected("unreadable", "remove voter-1", "remove voter-2");
        assertRejected("unknown", newcomer, "remove voter-1\nremove voter-2");
        assertRejected("unknown", "remove voter-4");
        assertRejected("unknown", "role voter-4 standby");
        assertRejected("unreadable", "role voter-1 king");
        assertRejected("unreadable", "upgrade 2", "remove voter-1");
        assertRejected("taken", newcomer.replace("voter-4", "voter-3"));
        assertRejected("taken", newcomer.replace("7004", "7003"));
        assertRejected("no-quorum", newcomer); // the other nodes are not running
        assertThat(membershipOf(1).validate(new MembershipChange(7, List.of(newcomer))))
                .hasValueSatisfying(rejection -> assertThat(rejection.code()).isEqualTo("stale"));
    }

    private void assertRejected(String code, String... changes) {
        assertThat(membershipOf(1).validate(new MembershipChange(membershipOf(1).version(), List.of(changes))))
                .as(String.join(" / ", changes))
                .hasValueSatisfying(rejection -> assertThat(rejection.code()).isEqualTo(code));
    }
}
