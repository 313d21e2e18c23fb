package org.chancery.ledger.raft.consortium;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftClientRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.proto.RaftProtos.WriteRequestTypeProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.raft.consensus.EntryProposal;
import org.chancery.ledger.raft.membership.ClusterFile;
import org.chancery.ledger.raft.membership.ClusterNodeRegistry;
import org.chancery.ledger.raft.storage.VoterDirectory;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.SignedRoster;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who may change the roster, and whom a voter blames for an invalid entry. The invalid entries here are false rosters. */
class ConsortiumFilterTest {

    private static final String ALL = "1a 1b 2a 2b 3a 3b 4a 4b";

    @TempDir
    static Path keys;

    @TempDir
    Path data;

    private final RosterFixture rosters = new RosterFixture(keys);
    private LogStore store;
    private ConsortiumFilter filter;
    private ClusterNodeRegistry nodes;
    private long term;

    @BeforeEach
    void open() throws IOException {
        store = LogStore.open(Files.createDirectories(data.resolve("store")));
        filter = newFilter();
        nodes = new ClusterNodeRegistry(data, new ClusterFile(RosterFixture.LOG, List.of()));
    }

    @AfterEach
    void close() {
        store.close();
    }

    /** No rule here decrypts anything. */
    private ConsortiumFilter newFilter() {
        return new ConsortiumFilter(RosterFixture.LOG, store, null, new VoterDirectory(data), Clock.systemUTC());
    }

    private RaftRpcRequestProto from(String voter) {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(ByteString.copyFromUtf8(voter))
                .setRaftGroupId(RaftGroupIdProto.newBuilder()
                        .setId(nodes.membership().ledgerGroup().toByteString()))
                .build();
    }

    private boolean accepts(Object message, String sender) {
        return new RaftSenderInterceptor(nodes, filter).accept(message, sender);
    }

    private LedgerEntry entry(SignedRoster roster) {
        return RosterRecord.create(roster, "engine", ++term, Instant.EPOCH);
    }

    /** Delivers an entry of the current term from a leader of this or a later term, and returns why it is rejected. */
    private Optional<String> deliver(LedgerEntry entry, String leader, long leaderTerm) {
        ByteString bytes = new EntryProposal(term, entry).encode();
        accepts(
                AppendEntriesRequestProto.newBuilder()
                        .setServerRequest(from(leader))
                        .setLeaderTerm(leaderTerm)
                        .addEntries(LogEntryProto.newBuilder()
                                .setTerm(term)
                                .setStateMachineLogEntry(
                                        StateMachineLogEntryProto.newBuilder().setLogData(bytes)))
                        .build(),
                leader);
        Optional<String> rejection = filter.findFirstInvalid(List.of(entry), term, bytes)
                .map(found -> found.violation().detail());
        store.append(term, term - 1, rejection.isEmpty() ? List.of(entry) : List.of());
        return rejection;
    }

    private Optional<String> propose(String text, String officers, String leader) throws IOException {
        return deliver(entry(rosters.sign(text, officers)), leader, term);
    }

    private void enrol() throws IOException {
        assertThat(propose(rosters.text(1, 4), ALL, "voter-1")).isEmpty();
    }

    private void lie(String leader) throws IOException {
        assertThat(propose(rosters.text(2, 1), "4a 4b", leader)).isPresent();
    }

    @Test
    void firstRosterNeedsTwoOfficersOfEveryOrganisation() throws IOException {
        assertThat(propose(rosters.text(1, 4), "1a 1b 2a 2b 3a 3b 4a 4a", "voter-1"))
                .get()
                .asString()
                .contains("3 have done so");
        assertThat(filter.roster()).isEmpty();

        enrol();
        assertThat(newFilter().roster().orElseThrow().members()).hasSize(4);
    }

    @Test
    void laterRosterNeedsAQuorumOfThoseInForce() throws IOException {
        enrol();

        assertThat(propose(rosters.text(2, 6), "3a 3b 4a 4b 5a 5b 6a 6b", "voter-4"))
                .get()
                .asString()
                .contains("2 have done so");
        assertThat(propose(rosters.text(3, 3), ALL, "voter-4")).get().asString().contains("number 2");
        assertThat(propose(rosters.text(2, 3).replace("/main", "/other"), ALL, "voter-4"))
                .isPresent();
        assertThat(propose(rosters.text(2, 3), "1a 1b 2a 2b 3a 3b", "voter-1")).isEmpty();
        assertThat(newFilter().roster().orElseThrow().number()).isEqualTo(2);
    }

    @Test
    void rosterRecordCarriesNothingElse() throws IOException {
        enrol();
        LedgerEntry honest = entry(rosters.sign(rosters.text(2, 4), ALL));
        String padded =
                new String(honest.publicPart(), StandardCharsets.UTF_8).replace("}],", "},{\"type\":\"deployed\"}],");

        assertThat(deliver(
                        new LedgerEntry(honest.id(), padded.getBytes(StandardCharsets.UTF_8), new byte[0]),
                        "voter-4",
                        term))
                .isPresent();
    }

    @ParameterizedTest
    @CsvSource({
        "member org-2, member org-1",
        "dept-2, dept-1",
        "dept-2, dept-1-audit",
        "voter-2, voter-1",
        "department dept-1, role dept-1",
        "rules 1, rules one"
    })
    void ambiguousOrMalformedRosterIsRefused(String text, String replacement) {
        assertThatThrownBy(() -> SignedRoster.parse(rosters.text(1, 2).replace(text, replacement)))
                .isInstanceOf(MalformedTextException.class);
    }

    @Test
    void liarCanNoLongerLeadEvenAfterARestart() throws IOException {
        enrol();
        RequestVoteRequestProto vote = RequestVoteRequestProto.newBuilder()
                .setServerRequest(from("voter-4"))
                .build();
        assertThat(accepts(vote, "voter-4")).isTrue();

        lie("voter-4");
        filter = newFilter();

        assertThat(filter.excludedLeaders()).containsExactly("voter-4");
        assertThat(accepts(vote, "voter-4")).isFalse();
        assertThat(accepts(
                        AppendEntriesRequestProto.newBuilder()
                                .setServerRequest(from("voter-4"))
                                .build(),
                        "voter-4"))
                .isFalse();
    }

    @Test
    void liarCannotGetAnHonestVoterExcluded() throws IOException {
        enrol();
        RaftClientRequestProto write = RaftClientRequestProto.newBuilder()
                .setRpcRequest(from("client"))
                .setWrite(WriteRequestTypeProto.getDefaultInstance())
                .build();

        assertThat(accepts(
                        AppendEntriesRequestProto.newBuilder()
                                .setServerRequest(from("voter-1"))
                                .build(),
                        "voter-4"))
                .as("in its name")
                .isFalse();
        assertThat(accepts(write, "voter-4")).as("through its log").isFalse();
        assertThat(deliver(entry(rosters.sign(rosters.text(2, 1), "4a 4b")), "voter-1", term + 1))
                .as("passed on by it")
                .isPresent();

        assertThat(filter.rejectedEntries()).hasSize(1);
        assertThat(filter.excludedLeaders()).isEmpty();
    }

    @Test
    void noMoreLeadersAreExcludedThanCanLie() throws IOException {
        enrol();
        lie("voter-3");
        lie("voter-4");

        assertThat(filter.excludedLeaders()).containsExactly("voter-4");
    }

    @Test
    void copiedLeafIsValidatedToo() throws IOException {
        enrol();
        LedgerEntry lie = entry(rosters.sign(rosters.text(2, 1), "4a 4b"));

        assertThat(filter.acceptsCopy(new Leaf(1, term, lie.id(), lie.publicPart(), lie.privatePart()), "voter-4"))
                .isFalse();
        assertThat(filter.excludedLeaders()).containsExactly("voter-4");
    }

    @Test
    void floodOfInvalidEntriesErasesNoExclusion() throws IOException {
        enrol();
        lie("voter-4");
        SignedRoster unsigned = rosters.sign(rosters.text(2, 1), "4a");
        for (int i = 0; i < 40; i++) {
            deliver(entry(unsigned), "voter-1", term + 1);
        }

        assertThat(filter.rejectedEntries()).hasSize(32);
        assertThat(filter.excludedLeaders()).containsExactly("voter-4");
    }
}
