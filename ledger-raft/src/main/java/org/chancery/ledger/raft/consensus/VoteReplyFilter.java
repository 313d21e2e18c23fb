package org.chancery.ledger.raft.consensus;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.server.RaftServerRpc;
import org.chancery.ledger.raft.storage.DurableStateMachine;

/**
 * Fails a vote request whose reply has an {@linkplain DurableStateMachine#isPlausible implausible} term. Raft would store
 * that term, and pass it on to every other voter. Ratis has no interceptor for replies, so this wraps its transport.
 */
record VoteReplyFilter(GrpcServices transport) implements InvocationHandler {

    static GrpcServices wrap(GrpcServices transport) {
        return (GrpcServices) Proxy.newProxyInstance(
                GrpcServices.class.getClassLoader(),
                new Class<?>[] {GrpcServices.class},
                new VoteReplyFilter(transport));
    }

    /** Returns the transport that Ratis's log appender needs. */
    static GrpcServicesImpl unwrap(RaftServerRpc wrapped) {
        return (GrpcServicesImpl) ((VoteReplyFilter) Proxy.getInvocationHandler(wrapped)).transport();
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        Object result;
        try {
            result = method.invoke(transport, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
        if (result instanceof RequestVoteReplyProto reply && !DurableStateMachine.isPlausible(reply.getTerm())) {
            throw new IOException("a voter claims to be in the term " + reply.getTerm());
        }
        return result;
    }
}
