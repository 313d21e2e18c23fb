package org.chancery.ledger.raft;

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
import org.chancery.ledger.Cluster;
import org.chancery.ledger.GroupCipher;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.NodeOrder;
import org.chancery.ledger.NodeRole;
import org.chancery.ledger.QuorumConfig;
import org.chancery.ledger.Roster;
import org.chancery.ledger.Roster.Node;
import org.chancery.ledger.Signing;
import org.chancery.ledger.Voucher;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how members apply membership changes from the log, without running Raft. */
class MemberRosterTest {

    private static final String ORIGIN = "chancery.test/roster";

    @TempDir
    Path temp;

    private final List<Member> members = new ArrayList<>();
    private String newcomer;

    /** The node list and keys of one running node. */
    private record Member(MemberRoster roster, NodeList nodes, SharedKeys keys) {
        static Member of(Path data) {
            QuorumConfig config = new QuorumConfig(ORIGIN, data, List.of(), Duration.ZERO, 0);
            Seats seats = Seats.of(config);
            SharedKeys keys = new SharedKeys(config, seats.here(), seats.nodes());
            NodeList nodes = seats.nodes().orElseThrow();
            return new Member(new MemberRoster(nodes, seats.here().getFirst(), keys), nodes, keys);
        }

        List<String> ids() {
            return roster.nodes().stream().map(Node::id).toList();
        }

        GroupCipher cipher() {
            return keys.cipher();
        }
    }

    @BeforeEach
    void found() {
        List<Cluster.Seat> seats = new ArrayList<>();
        for (int node = 1; node <= 3; node++) {
            seats.add(new Cluster.Seat(temp.resolve("node-" + node), "127.0.0.1", 7_000 + node));
        }
        Cluster.found(ORIGIN, seats, Signing.PLAIN);
        seats.forEach(seat -> members.add(Member.of(seat.data())));
        newcomer = Cluster.join(temp.resolve("node-4"), ClusterFile.in(temp.resolve("node-1")), "127.0.0.1", 7_004)
                .change();
    }

    private Roster at(int node) {
        return members.get(node - 1).roster();
    }

    private void read(Map<String, Object> told) {
        members.forEach(member -> member.roster().read(Orders.publicPart(told)));
    }

    private void assertUnchanged() {
        assertThat(members).allSatisfy(member -> {
            assertThat(member.roster().number()).isZero();
            assertThat(member.ids()).containsExactly("voter-1", "voter-2", "voter-3");
        });
    }

    @Test
    void allFollowWhatTwoPersonsSignedAtTwoMembers() {
        read(Orders.signed(at(1), at(2), newcomer));
        assertThat(members).allSatisfy(member -> {
            assertThat(member.ids()).containsExactly("voter-1", "voter-2", "voter-3", "voter-4");
            assertThat(member.nodes().members()).hasSize(4);
        });
        Member restarted = Member.of(temp.resolve("node-2"));
        assertThat(restarted.ids()).hasSize(4);
        assertThat(restarted.roster().number()).isOne();
    }

    @Test
    void rolesAreOrderedAndKeptAndOneEngineStays() {
        read(Orders.signed(at(1), at(1), "role voter-1 standby"));
        assertUnchanged();
        read(Orders.signed(at(1), at(2), "role voter-2 standby"));
        read(Orders.signed(at(1), at(2), "role voter-3 standby"));
        read(Orders.signed(at(1), at(2), "upgrade 2"));
        assertThat(at(3).number()).isEqualTo(3);
        assertThat(Member.of(temp.resolve("node-2")).roster().nodes())
                .extracting(Node::role)
                .containsExactly(NodeRole.ENGINE, NodeRole.STANDBY, NodeRole.STANDBY);
        assertObjection("no-engine", "role voter-1 standby");
        assertObjection("no-engine", "role voter-1 log-only");
        assertObjection("no-engine", "remove voter-1");
        read(Orders.signed(at(1), at(2), "role voter-2 engine"));
        read(Orders.signed(at(1), at(2), "remove voter-3"));
        assertThat(Member.of(temp.resolve("node-2")).nodes().now().roles()).isEmpty();
    }

    @Test
    void twoNodesKeepADatabase() {
        read(Orders.signed(at(1), at(2), "role voter-3 log-only"));
        assertThat(Cluster.isLogOnly(temp.resolve("node-3"))).isTrue();
        assertThat(Cluster.isLogOnly(temp.resolve("node-2"))).isFalse();
        assertObjection("too-few-databases", "role voter-2 log-only");
        assertObjection("too-few-databases", "remove voter-2");
        read(Orders.signed(at(1), at(2), "role voter-2 log-only"));
        assertThat(at(3).number())
                .as("nor is it followed if a leader writes it")
                .isOne();
        read(Orders.signed(at(1), at(2), "role voter-3 standby"));
        assertThat(Cluster.isLogOnly(temp.resolve("node-3"))).isFalse();
    }

    /** Raft redelivers entries after a crash, and a leader may append a retried request twice. */
    @Test
    void anOrderIsFollowedOnce() {
        Map<String, Object> told = Orders.signed(at(1), at(2), newcomer);
        read(told);
        read(Orders.signed(at(1), at(3), "remove voter-4"));
        read(told);
        assertThat(members)
                .allSatisfy(member -> assertThat(member.ids()).containsExactly("voter-1", "voter-2", "voter-3"));
    }

    @Test
    void onePersonOrOneMemberOrdersNothing() {
        NodeOrder order = new NodeOrder(0, List.of(newcomer));
        Voucher proposed = at(1).propose(order, "p-1");
        Voucher samePerson = at(2).confirm(order, proposed, "p-1");
        Voucher sameMember = at(1).confirm(order, proposed, "p-2");
        assertThat(at(1).objection(order, proposed, samePerson))
                .hasValueSatisfying(against -> assertThat(against.code()).isEqualTo("same-person"));
        assertThat(at(1).objection(order, proposed, sameMember))
                .hasValueSatisfying(against -> assertThat(against.code()).isEqualTo("same-member"));
        read(at(1).told(order, proposed, samePerson));
        read(at(1).told(order, proposed, sameMember));
        assertUnchanged();
    }

    /** A compromised member can append anything, but can sign only with its own key. */
    @Test
    void aMemberCannotSignForAnotherOne() {
        NodeOrder order = new NodeOrder(0, List.of(newcomer));
        Voucher proposed = at(1).propose(order, "p-1");
        Voucher confirmed = at(1).confirm(order, proposed, "p-2");
        read(at(1).told(order, proposed, new Voucher(confirmed.by(), "voter-2", confirmed.signature())));
        read(at(1).told(order, proposed, new Voucher(confirmed.by(), "voter-4", confirmed.signature())));
        assertUnchanged();
    }

    @Test
    void nothingOfAnOrderCanBeExchangedAfterItWasSigned() {
        String other = Cluster.join(
                        temp.resolve("stranger"), ClusterFile.in(temp.resolve("node-1")), "127.0.0.1", 7_004)
                .change();
        Map<String, Object> told = Orders.signed(at(1), at(2), newcomer);
        for (List<String> exchanged : List.of(
                List.of(other),
                List.of(newcomer.replace("127.0.0.1:7004", "127.0.0.1:7005")),
                List.of(newcomer.replace("voter-4", "voter-5")),
                List.of(newcomer, "remove voter-3"))) {
            Map<String, Object> forged = new TreeMap<>(told);
            forged.put("changes", exchanged);
            read(forged);
        }
        assertUnchanged();
        read(told);
        assertThat(at(1).number()).isOne();
    }

    /** A confirmation of one proposal is not valid for another proposal with the same text. */
    @Test
    void aConfirmationCountsForOneProposalOnly() {
        NodeOrder order = new NodeOrder(0, List.of(newcomer));
        Voucher declined = at(1).propose(order, "p-1");
        Voucher confirmed = at(2).confirm(order, declined, "p-2");
        read(at(1).told(order, at(1).propose(order, "p-1"), confirmed));
        assertUnchanged();
    }

    @Test
    void whoWasRemovedReadsNothingNewAndTheOthersDo() {
        UUID record = UUID.randomUUID();
        byte[] before = members.get(0).cipher().seal(record, new byte[] {1});
        read(Orders.signed(at(1), at(2), "remove voter-3"));
        byte[] after = members.get(0).cipher().seal(record, new byte[] {2});
        assertThat(members.get(1).cipher().open(record, after)).containsExactly(2);
        assertThat(members.get(1).cipher().open(record, before)).containsExactly(1);
        assertThatThrownBy(() -> members.get(2).cipher().open(record, after))
                .isInstanceOf(LedgerException.Unreadable.class);
        assertThat(Member.of(temp.resolve("node-2")).cipher().open(record, after))
                .containsExactly(2);
        assertThatThrownBy(() -> Member.of(temp.resolve("node-3"))).hasMessageContaining("was removed");
    }

    /** A leader could omit the new key so that the removed node can still decrypt new records. */
    @Test
    void nobodyIsRemovedWithoutANewKeyForThoseWhoStay() {
        Map<String, Object> told = new TreeMap<>(Orders.signed(at(1), at(2), "remove voter-3"));
        told.remove("keys");
        read(told);
        told.put("keys", Map.of("voter-1", "AAAA"));
        read(told);
        assertUnchanged();
    }

    /** Such a change would otherwise crash every node that applies it, on every start. */
    @Test
    void anOrderWhoseKeysCannotBeReadIsNotFollowed() {
        Map<String, Object> told = new TreeMap<>(Orders.signed(at(1), at(2), "remove voter-3"));
        for (String key : List.of("no Base64!", "AAAA", "")) {
            told.put("keys", Map.of("voter-1", key, "voter-2", key));
            read(told);
        }
        assertUnchanged();
    }

    /** The removed node is needed until the new configuration is committed, and is rejected afterwards. */
    @Test
    void whoWasRemovedIsLetInOnlyAsLongAsItVotes() {
        NodeList nodes = members.get(0).nodes();
        nodes.voting(Set.of("voter-1", "voter-2", "voter-3"));
        read(Orders.signed(at(1), at(2), "remove voter-3"));
        assertThat(nodes.members()).hasSize(3);
        nodes.voting(Set.of("voter-1", "voter-2"));
        assertThat(nodes.members()).hasSize(2);
    }

    /** The replaced node may be the leader, which must bring the new node up to date. */
    @Test
    void aNewNodeLetsInTheOneThatItReplacesUntilItVotes() {
        read(Orders.signed(at(1), at(2), newcomer, "remove voter-3"));
        NodeList asTheNewNodeHasIt =
                new NodeList(temp.resolve("node-4"), members.get(0).nodes().now());
        assertThat(asTheNewNodeHasIt.members()).hasSize(4);
        asTheNewNodeHasIt.voting(Set.of("voter-1", "voter-2", "voter-4"));
        assertThat(asTheNewNodeHasIt.members()).hasSize(3);
    }

    /** A long-removed node could otherwise connect after startup, before Raft reports the voters. */
    @Test
    void whoWasReplacedIsNotLetInByANodeThatHasJustStarted() {
        read(Orders.signed(at(1), at(2), newcomer, "remove voter-3"));
        assertThat(Member.of(temp.resolve("node-2")).nodes().members()).hasSize(3);
    }

    /** A compromised leader can change the Raft configuration without approval. The other voters then stop. */
    @Test
    void votesThatNobodyOrderedEndAVoter() {
        MemberRoster here = members.get(0).roster();
        here.voting(voters(List.of("voter-1", "voter-2", "voter-3")));
        assertThatThrownBy(() -> here.voting(voters(List.of("voter-1", "voter-2", "voter-3", "voter-4"))))
                .isInstanceOf(LedgerException.Unavailable.class)
                .hasMessageContaining("voter-4 votes, but no ledger entry");
        assertThatThrownBy(() -> here.voting(voters(List.of("voter-1", "voter-2"))))
                .isInstanceOf(LedgerException.Unavailable.class)
                .hasMessageContaining("voter-3 no longer votes");
        read(Orders.signed(at(1), at(2), newcomer, "remove voter-3"));
        here.voting(voters(List.of("voter-1", "voter-2", "voter-3", "voter-4")));
        here.voting(voters(List.of("voter-1", "voter-2", "voter-4")));
    }

    private static RaftConfigurationProto voters(List<String> ids) {
        RaftConfigurationProto.Builder voters = RaftConfigurationProto.newBuilder();
        ids.forEach(id -> voters.addPeers(RaftPeerProto.newBuilder().setId(ByteString.copyFromUtf8(id))));
        return voters.build();
    }

    @Test
    void whatCannotBeFollowedIsRefusedWithItsReason() {
        assertObjection("unreadable", "add voter-4");
        assertObjection("unreadable", "remove voter-1", "remove voter-2");
        assertObjection("unknown", newcomer, "remove voter-1\nremove voter-2");
        assertObjection("unknown", "remove voter-4");
        assertObjection("unknown", "role voter-4 standby");
        assertObjection("unreadable", "role voter-1 king");
        assertObjection("unreadable", "upgrade 2", "remove voter-1");
        assertObjection("taken", newcomer.replace("voter-4", "voter-3"));
        assertObjection("taken", newcomer.replace("7004", "7003"));
        assertObjection("no-quorum", newcomer); // the other nodes are not running
        assertThat(at(1).objection(new NodeOrder(7, List.of(newcomer))))
                .hasValueSatisfying(against -> assertThat(against.code()).isEqualTo("stale"));
    }

    private void assertObjection(String code, String... changes) {
        assertThat(at(1).objection(new NodeOrder(at(1).number(), List.of(changes))))
                .as(String.join(" / ", changes))
                .hasValueSatisfying(against -> assertThat(against.code()).isEqualTo(code));
    }
}
