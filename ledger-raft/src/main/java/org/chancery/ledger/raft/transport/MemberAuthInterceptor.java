package org.chancery.ledger.raft.transport;

import java.security.cert.X509Certificate;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.apache.ratis.proto.grpc.AdminProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks on every message that the sender is still a member, since connections outlive membership changes.
 *
 * <p>It also blocks all Raft admin calls except leadership transfer. Each leader changes its configuration locally,
 * from the node list; with remote admin calls, one member could make another delete its log.
 */
final class MemberAuthInterceptor implements ServerInterceptor {

    private static final Logger LOG = LoggerFactory.getLogger(MemberAuthInterceptor.class);

    private final Supplier<Set<X509Certificate>> group;

    /** @param group supplies the member certificates; the same instance until they change */
    MemberAuthInterceptor(Supplier<Set<X509Certificate>> group) {
        this.group = group;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (isAdminCall(call.getMethodDescriptor())) {
            LOG.warn(
                    "Rejected a call to {}: no Chancery node makes this call, so the sender may be compromised",
                    call.getMethodDescriptor().getFullMethodName());
            call.close(
                    Status.PERMISSION_DENIED.withDescription("admin calls between members are not allowed"),
                    new Metadata());
            return new ServerCall.Listener<>() {};
        }
        SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            private Set<X509Certificate> lastChecked = Set.of();
            private boolean rejected;

            @Override
            public void onMessage(Q message) {
                Set<X509Certificate> now = group.get();
                if (!rejected && now != lastChecked && !isMember(session, now)) {
                    rejected = true;
                    LOG.warn("Rejected a node that is no longer a member");
                    call.close(Status.PERMISSION_DENIED.withDescription("no longer a member"), new Metadata());
                }
                lastChecked = now;
                if (!rejected) {
                    super.onMessage(message);
                }
            }

            /** Suppressed after a rejection, or a unary call would appear to have no message. */
            @Override
            public void onHalfClose() {
                if (!rejected) {
                    super.onHalfClose();
                }
            }
        };
    }

    private static boolean isAdminCall(MethodDescriptor<?, ?> method) {
        return AdminProtocolServiceGrpc.SERVICE_NAME.equals(method.getServiceName())
                && !AdminProtocolServiceGrpc.getTransferLeadershipMethod()
                        .getFullMethodName()
                        .equals(method.getFullMethodName());
    }

    private static boolean isMember(SSLSession session, Set<X509Certificate> members) {
        try {
            return session != null && members.contains((X509Certificate) session.getPeerCertificates()[0]);
        } catch (SSLPeerUnverifiedException e) {
            return false;
        }
    }
}
