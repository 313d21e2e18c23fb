package org.chancery.ledger.raft.consensus;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.util.ProtoUtils;

/**
 * Rejects snapshot notifications for a Raft group until this voter has started that group. The leader sends them again.
 *
 * <p>A group that is added to a running server is reachable before its log is open. Ratis 3.3.0 rejects appends during
 * that time, but not snapshot notifications: it marks an installation as in progress, fails on the missing log and
 * never clears the mark. Until it is restarted, the voter then answers every notification with {@code IN_PROGRESS} and
 * rejects every entry. Remove this class when Ratis checks that the start is complete, as it does for appends.
 */
final class SnapshotNotificationGuard implements ServerInterceptor {

    private final Set<RaftGroupId> started = ConcurrentHashMap.newKeySet();

    /** Adds this guard to a server's parameters. Interceptors that they already contain run first. */
    void install(Parameters parameters) {
        GrpcServices.Customizer existing = GrpcConfigKeys.Server.servicesCustomizer(parameters);
        GrpcConfigKeys.Server.setServicesCustomizer(
                parameters, (server, types) -> existing.customize(server.intercept(this), types));
    }

    void markStarted(RaftGroupId group) {
        started.add(group);
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            private boolean rejected;

            @Override
            public void onMessage(Q message) {
                if (!rejected && message instanceof InstallSnapshotRequestProto request && !isStarted(request)) {
                    rejected = true;
                    call.close(Status.UNAVAILABLE.withDescription("the group has not started yet"), new Metadata());
                }
                if (!rejected) {
                    super.onMessage(message);
                }
            }

            @Override
            public void onHalfClose() {
                if (!rejected) {
                    super.onHalfClose();
                }
            }
        };
    }

    private boolean isStarted(InstallSnapshotRequestProto request) {
        return started.contains(
                ProtoUtils.toRaftGroupId(request.getServerRequest().getRaftGroupId()));
    }
}
