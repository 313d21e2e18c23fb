package org.chancery.ledger.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.TimeDuration;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.raft.group.LocalVoterGroup;
import org.chancery.ledger.raft.group.VoterGroupFixture;
import org.chancery.ledger.raft.membership.MemberKey;
import org.chancery.ledger.raft.membership.RaftMembership;
import org.chancery.ledger.raft.subjectkeys.SubjectKeyTransfer;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Tests authentication between local voters, and the behaviour of a group that lost its keys. */
@Tag(Suite.CLUSTER)
class MemberTlsIT {

    @TempDir
    Path data;

    @TempDir
    Path elsewhere;

    /** Any local user account can connect to a loopback port. */
    @Test
    void nonMemberIsRejected() throws IOException {
        Logger log = (Logger) LoggerFactory.getLogger(MemberTls.class);
        ListAppender<ILoggingEvent> logEvents = new ListAppender<>();
        logEvents.start();
        log.addAppender(logEvents);
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            byte[] key = VoterGroupFixture.createKeyWithRetry(group.subjectKeys(), "p-1");
            Set<X509Certificate> members = Set.of(
                    memberKey("voter-1").certificate(),
                    memberKey("voter-2").certificate(),
                    memberKey("voter-3").certificate());
            MemberKey outsider = MemberKey.loadOrCreate(elsewhere.resolve("member.p12"), "voter-1");

            String expected = new String(key, StandardCharsets.ISO_8859_1);
            Parameters member = MemberTls.parameters(memberKey("voter-3"), () -> members);
            VoterGroupFixture.await("a member is answered", () -> responseContains(group, member, expected));
            assertThatThrownBy(() -> fetchSubjectKeys(group, MemberTls.parameters(outsider, () -> members)))
                    .as("with a certificate of its own making")
                    .isInstanceOf(IOException.class);
            assertThatThrownBy(() -> fetchSubjectKeys(group, null))
                    .as("without TLS")
                    .isInstanceOf(IOException.class);
            VoterGroupFixture.await("a member still is", () -> responseContains(group, member, expected));
        } finally {
            log.detachAppender(logEvents);
        }
        assertThat(logEvents.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .anyMatch(line -> line.startsWith("Rejected a connection from outside this group"));
    }

    /** Otherwise a single compromised member could destroy the whole group. */
    @Test
    void memberCannotHaveAnotherOneLeaveOrVoteOtherwise() throws IOException {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            byte[] key = VoterGroupFixture.createKeyWithRetry(group.subjectKeys(), "p-1");
            Set<X509Certificate> members = Set.of(
                    memberKey("voter-1").certificate(),
                    memberKey("voter-2").certificate(),
                    memberKey("voter-3").certificate());
            Parameters member = MemberTls.parameters(memberKey("voter-3"), () -> members);
            VoterGroupFixture.await(
                    "a member is answered",
                    () -> responseContains(group, member, new String(key, StandardCharsets.ISO_8859_1)));
            RaftMembership membership =
                    group.slot("voter-2").requireRunning().voter().membership();
            RaftProperties longTimeout = new RaftProperties();
            RaftClientConfigKeys.Rpc.setRequestTimeout(longTimeout, TimeDuration.ONE_MINUTE);
            try (RaftClient client = client(membership, member, longTimeout)) {
                assertThatThrownBy(() -> client.getGroupManagementApi(RaftPeerId.valueOf("voter-2"))
                                .remove(membership.subjectKeyGroup(), true, false))
                        .isInstanceOf(IOException.class)
                        .hasMessageContaining("PERMISSION_DENIED");
                assertThatThrownBy(() -> client.admin()
                                .setConfiguration(membership.peers().subList(0, 1)))
                        .isInstanceOf(IOException.class)
                        .hasMessageContaining("PERMISSION_DENIED");
            }
            assertThat(group.slot("voter-2")
                            .requireRunning()
                            .voter()
                            .subjectKeyGroup()
                            .getRaftConf()
                            .getCurrentPeers())
                    .hasSize(3);
        }
    }

    @Test
    void memberRejectsAnImpostorAtAPeersAddress() throws IOException {
        MemberKey outsider = MemberKey.loadOrCreate(elsewhere.resolve("member.p12"), "voter-1");
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            VoterGroupFixture.createKeyWithRetry(group.subjectKeys(), "p-1");
            assertThatThrownBy(() -> fetchSubjectKeys(
                            group, MemberTls.parameters(memberKey("voter-3"), () -> Set.of(outsider.certificate()))))
                    .isInstanceOf(IOException.class);
        }
    }

    @Test
    void groupThatLostTheLogsKeyDoesNotBeginAnotherLog() throws IOException {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            VoterGroupFixture.appendWithRetry(group.ledger());
        }
        for (String voter : List.of("voter-1", "voter-2", "voter-3")) {
            Files.delete(data.resolve(voter).resolve("keys/log.p12"));
        }
        assertThatThrownBy(() -> VoterGroupFixture.start(data, 1_000).close())
                .isInstanceOf(LedgerException.Unavailable.class)
                .hasMessageContaining("keys/log.p12")
                .hasMessageContaining("backup");
    }

    private MemberKey memberKey(String voter) {
        return MemberKey.loadOrCreate(data.resolve(voter).resolve("keys/member.p12"), voter);
    }

    private static boolean responseContains(LocalVoterGroup group, Parameters tls, String expected) {
        try {
            return fetchSubjectKeys(group, tls).contains(expected);
        } catch (IOException notYet) {
            return false;
        }
    }

    /** Requests the subject key table from voter-2, as a recovering peer would. */
    private static String fetchSubjectKeys(LocalVoterGroup group, Parameters tls) throws IOException {
        ByteString wholeTable = ByteString.copyFrom(
                ByteBuffer.allocate(SubjectKeyTransfer.REQUEST_BYTES).putLong(0, -1));
        RaftMembership membership =
                group.slot("voter-2").requireRunning().voter().membership();
        try (RaftClient client = client(membership, tls, new RaftProperties())) {
            RaftClientReply reply =
                    client.io().sendStaleRead(Message.valueOf(wholeTable), 0, RaftPeerId.valueOf("voter-2"));
            return reply.getMessage().getContent().toString(StandardCharsets.ISO_8859_1);
        }
    }

    private static RaftClient client(RaftMembership membership, Parameters tls, RaftProperties properties) {
        return RaftClient.newBuilder()
                .setProperties(properties)
                .setParameters(tls)
                .setRaftGroup(membership.group(membership.subjectKeyGroup(), false))
                .setRetryPolicy(RetryPolicies.noRetry())
                .build();
    }
}
