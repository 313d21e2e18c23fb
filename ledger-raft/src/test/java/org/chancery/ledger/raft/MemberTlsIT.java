package org.chancery.ledger.raft;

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
    void aStrangerIsNotAnswered() throws IOException {
        Logger log = (Logger) LoggerFactory.getLogger(MemberTls.class);
        ListAppender<ILoggingEvent> said = new ListAppender<>();
        said.start();
        log.addAppender(said);
        try (LocalGroup group = Records.start(data, 1_000)) {
            byte[] key = Records.createSurely(group.personKeys(), "p-1");
            Set<X509Certificate> members = Set.of(
                    memberKey("voter-1").certificate(),
                    memberKey("voter-2").certificate(),
                    memberKey("voter-3").certificate());
            MemberKey stranger = MemberKey.in(elsewhere.resolve("member.p12"), "voter-1");

            String sought = new String(key, StandardCharsets.ISO_8859_1);
            Parameters member = MemberTls.parameters(memberKey("voter-3"), () -> members);
            Records.await("a member is answered", () -> answered(group, member, sought));
            assertThatThrownBy(() -> personKeys(group, MemberTls.parameters(stranger, () -> members)))
                    .as("with a certificate of its own making")
                    .isInstanceOf(IOException.class);
            assertThatThrownBy(() -> personKeys(group, null)).as("without TLS").isInstanceOf(IOException.class);
            Records.await("a member still is", () -> answered(group, member, sought));
        } finally {
            log.detachAppender(said);
        }
        assertThat(said.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .anyMatch(line -> line.startsWith("Rejected a connection from outside this group"));
    }

    /** Otherwise a single compromised member could destroy the whole group. */
    @Test
    void aMemberCannotHaveAnotherOneLeaveOrVoteOtherwise() throws IOException {
        try (LocalGroup group = Records.start(data, 1_000)) {
            byte[] key = Records.createSurely(group.personKeys(), "p-1");
            Set<X509Certificate> members = Set.of(
                    memberKey("voter-1").certificate(),
                    memberKey("voter-2").certificate(),
                    memberKey("voter-3").certificate());
            Parameters member = MemberTls.parameters(memberKey("voter-3"), () -> members);
            Records.await(
                    "a member is answered",
                    () -> answered(group, member, new String(key, StandardCharsets.ISO_8859_1)));
            Membership membership = group.slot("voter-2").required().voter().membership();
            RaftProperties patient = new RaftProperties();
            RaftClientConfigKeys.Rpc.setRequestTimeout(patient, TimeDuration.ONE_MINUTE);
            try (RaftClient client = client(membership, member, patient)) {
                assertThatThrownBy(() -> client.getGroupManagementApi(RaftPeerId.valueOf("voter-2"))
                                .remove(membership.personsGroup(), true, false))
                        .isInstanceOf(IOException.class)
                        .hasMessageContaining("PERMISSION_DENIED");
                assertThatThrownBy(() -> client.admin()
                                .setConfiguration(membership.peers().subList(0, 1)))
                        .isInstanceOf(IOException.class)
                        .hasMessageContaining("PERMISSION_DENIED");
            }
            assertThat(group.slot("voter-2")
                            .required()
                            .voter()
                            .persons()
                            .getRaftConf()
                            .getCurrentPeers())
                    .hasSize(3);
        }
    }

    @Test
    void aMemberDoesNotTalkToAStrangerInAPeersPlace() throws IOException {
        MemberKey stranger = MemberKey.in(elsewhere.resolve("member.p12"), "voter-1");
        try (LocalGroup group = Records.start(data, 1_000)) {
            Records.createSurely(group.personKeys(), "p-1");
            assertThatThrownBy(() -> personKeys(
                            group, MemberTls.parameters(memberKey("voter-3"), () -> Set.of(stranger.certificate()))))
                    .isInstanceOf(IOException.class);
        }
    }

    @Test
    void aGroupThatLostTheLogsKeyDoesNotBeginAnotherLog() throws IOException {
        try (LocalGroup group = Records.start(data, 1_000)) {
            Records.appendSurely(group.ledger());
        }
        for (String voter : List.of("voter-1", "voter-2", "voter-3")) {
            Files.delete(data.resolve(voter).resolve("keys/log.p12"));
        }
        assertThatThrownBy(() -> Records.start(data, 1_000).close())
                .isInstanceOf(LedgerException.Unavailable.class)
                .hasMessageContaining("keys/log.p12")
                .hasMessageContaining("backup");
    }

    private MemberKey memberKey(String voter) {
        return MemberKey.in(data.resolve(voter).resolve("keys/member.p12"), voter);
    }

    private static boolean answered(LocalGroup group, Parameters tls, String sought) {
        try {
            return personKeys(group, tls).contains(sought);
        } catch (IOException notYet) {
            return false;
        }
    }

    /** Requests the subject key table from voter-2, as a recovering peer would. */
    private static String personKeys(LocalGroup group, Parameters tls) throws IOException {
        ByteString wholeTable = ByteString.copyFrom(
                ByteBuffer.allocate(PersonKeyCopy.REQUEST_BYTES).putLong(0, -1));
        Membership membership = group.slot("voter-2").required().voter().membership();
        try (RaftClient client = client(membership, tls, new RaftProperties())) {
            RaftClientReply reply =
                    client.io().sendStaleRead(Message.valueOf(wholeTable), 0, RaftPeerId.valueOf("voter-2"));
            return reply.getMessage().getContent().toString(StandardCharsets.ISO_8859_1);
        }
    }

    private static RaftClient client(Membership membership, Parameters tls, RaftProperties properties) {
        return RaftClient.newBuilder()
                .setProperties(properties)
                .setParameters(tls)
                .setRaftGroup(membership.group(membership.personsGroup(), false))
                .setRetryPolicy(RetryPolicies.noRetry())
                .build();
    }
}
