package org.chancery.ledger.raft.consortium;

import static org.chancery.ledger.raft.storage.DurableStateMachine.isPlausible;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftClientRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.RaftProtos.TransferLeadershipRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.util.ProtoUtils;
import org.chancery.ledger.MemberRoster;
import org.chancery.ledger.raft.membership.ClusterFile;
import org.chancery.ledger.raft.membership.ClusterNodeRegistry;
import org.chancery.ledger.raft.transport.RpcRequestCodec;

/**
 * Ties Raft messages to the certificate that sent them, once the ledger has a roster. A voter can then neither speak in
 * another's name nor make the leader append an entry, so the sender of an invalid entry is its author.
 *
 * <p>An excluded leader cannot lead or be elected in any group. It still follows, so its own users can work.
 */
public final class RaftSenderInterceptor implements ServerInterceptor {

    private final ClusterNodeRegistry nodes;
    private final ConsortiumFilter filter;

    public RaftSenderInterceptor(ClusterNodeRegistry nodes, ConsortiumFilter filter) {
        this.nodes = nodes;
        this.filter = filter;
    }

    /** Adds this interceptor to a server's parameters. Interceptors that they already contain run first. */
    public void install(Parameters parameters) {
        GrpcServices.Customizer existing = GrpcConfigKeys.Server.servicesCustomizer(parameters);
        GrpcConfigKeys.Server.setServicesCustomizer(
                parameters, (server, types) -> existing.customize(server.intercept(this), types));
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            private boolean refused;

            @Override
            public void onMessage(Q message) {
                Q checked = filter.isActive() ? withoutFalseConfiguration(message) : message;
                if (!refused && filter.isActive() && !accept(checked, voterOf(session))) {
                    refused = true;
                    call.close(
                            Status.PERMISSION_DENIED.withDescription("this voter may not send that message"),
                            new Metadata());
                }
                if (!refused) {
                    super.onMessage(checked);
                }
            }

            @Override
            public void onHalfClose() {
                if (!refused) {
                    super.onHalfClose();
                }
            }
        };
    }

    /** Returns whether Raft may see the message, and notes who has proposed its entries. */
    boolean accept(Object message, String sender) {
        return switch (message) {
            case AppendEntriesRequestProto append -> acceptEntries(append, sender);
            case RequestVoteRequestProto vote ->
                mayLead(vote.getServerRequest(), sender) && isPlausible(vote.getCandidateTerm());
            case InstallSnapshotRequestProto snapshot ->
                mayLead(snapshot.getServerRequest(), sender) && isPlausible(snapshot.getLeaderTerm());
            case StartLeaderElectionRequestProto election -> mayLead(election.getServerRequest(), sender);
            case TransferLeadershipRequestProto transfer ->
                !filter.excludedLeaders().contains(sender)
                        && !filter.excludedLeaders()
                                .contains(transfer.getNewLeader().getId().toStringUtf8());
            case RaftClientRequestProto request ->
                (request.hasRead() || request.hasStaleRead())
                        && namesNoOtherSender(request.getMessage().getContent(), sender);
            default -> true;
        };
    }

    private static boolean namesNoOtherSender(ByteString request, String sender) {
        return !RpcRequestCodec.isRpcRequest(request)
                || RpcRequestCodec.decode(request).sender().orElse(sender).equals(sender);
    }

    private boolean acceptEntries(AppendEntriesRequestProto append, String sender) {
        if (!mayLead(append.getServerRequest(), sender)
                || !isPlausible(append.getLeaderTerm())
                || append.getEntriesList().stream()
                        .anyMatch(entry -> entry.getTerm() > append.getLeaderTerm()
                                || isFalseConfiguration(entry, append.getServerRequest()))) {
            return false;
        }
        if (isMainLedger(append.getServerRequest())) {
            for (LogEntryProto entry : append.getEntriesList()) {
                // A leader passes on the entries of earlier terms without having validated them.
                if (entry.hasStateMachineLogEntry() && entry.getTerm() == append.getLeaderTerm()) {
                    filter.proposers()
                            .add(
                                    entry.getTerm(),
                                    entry.getStateMachineLogEntry().getLogData(),
                                    sender);
                }
            }
        }
        return true;
    }

    /**
     * Cuts a message off before a configuration that the node list does not allow, so that Raft never stores one. If the list
     * is only behind, the earlier entries update it, and the leader sends the rest again.
     */
    @SuppressWarnings("unchecked")
    <Q> Q withoutFalseConfiguration(Q message) {
        if (message instanceof AppendEntriesRequestProto append) {
            List<LogEntryProto> allowed = append.getEntriesList().stream()
                    .takeWhile(entry -> !isFalseConfiguration(entry, append.getServerRequest()))
                    .toList();
            if (!allowed.isEmpty() && allowed.size() < append.getEntriesCount()) {
                return (Q)
                        append.toBuilder().clearEntries().addAllEntries(allowed).build();
            }
        }
        return message instanceof InstallSnapshotRequestProto snapshot
                        && isFalseConfiguration(
                                snapshot.getLastRaftConfigurationLogEntryProto(), snapshot.getServerRequest())
                ? (Q) snapshot.toBuilder()
                        .clearLastRaftConfigurationLogEntryProto()
                        .build()
                : message;
    }

    /** With other voters or addresses, a leader could decide alone, and nobody could remove it. */
    private boolean isFalseConfiguration(LogEntryProto entry, RaftRpcRequestProto request) {
        if (!entry.hasConfigurationEntry()
                || !filter.isShared()
                || nodes.membership().isSide(ProtoUtils.toRaftGroupId(request.getRaftGroupId()))) {
            return false;
        }
        RaftConfigurationProto voters = entry.getConfigurationEntry();
        return voters.getListenersCount() + voters.getOldListenersCount() > 0
                || !isAllowed(voters.getPeersList(), true)
                || !isAllowed(voters.getOldPeersList(), false);
    }

    /** @param complete whether it must have every member's node that votes */
    private boolean isAllowed(List<RaftPeerProto> peers, boolean complete) {
        ClusterFile list = nodes.current();
        Set<String> missing = filter.roster().orElseThrow().members().stream()
                .map(MemberRoster.Member::node)
                .filter(id -> complete && list.findNode(id).isPresent() && nodes.isVoter(id))
                .collect(Collectors.toCollection(HashSet::new));
        for (RaftPeerProto peer : peers) {
            String id = peer.getId().toStringUtf8();
            missing.remove(id);
            boolean known = list.isRemoved(id)
                    || nodes.membership().peers().stream()
                            .anyMatch(listed -> listed.getId().toString().equals(id)
                                    && listed.getAddress().equals(peer.getAddress())
                                    && listed.getPriority() == peer.getPriority());
            if (!known) {
                return false;
            }
        }
        return missing.isEmpty();
    }

    private boolean mayLead(RaftRpcRequestProto request, String sender) {
        return request.getRequestorId().toStringUtf8().equals(sender)
                && !filter.excludedLeaders().contains(sender);
    }

    private boolean isMainLedger(RaftRpcRequestProto request) {
        return request.getRaftGroupId()
                .getId()
                .equals(nodes.membership().ledgerGroup().toByteString());
    }

    /** Returns a name that no voter has if the certificate is unknown. */
    private String voterOf(SSLSession session) {
        try {
            return nodes.current().findVoter(session.getPeerCertificates()[0]).orElse("?");
        } catch (SSLPeerUnverifiedException e) {
            return "?";
        }
    }
}
