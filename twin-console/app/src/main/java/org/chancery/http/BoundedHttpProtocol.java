package org.chancery.http;

import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.apache.coyote.http11.Http11NioProtocol;
import org.apache.tomcat.util.net.NioChannel;
import org.apache.tomcat.util.net.NioEndpoint.NioSocketWrapper;
import org.apache.tomcat.util.net.SocketWrapperBase;
import org.chancery.console.security.ClientNetwork;

/**
 * Tomcat's HTTP connector, protected against slow clients. Tomcat's timeouts restart with every byte, so a client could
 * hold a thread or a connection indefinitely. When a quarter of the threads wait for clients, or the connections run
 * out, this drops the oldest waiting connections of the network that has the most. Public because Tomcat creates it.
 */
public final class BoundedHttpProtocol extends Http11NioProtocol {

    private static final long CHECK_MILLIS = 100;

    /** Oldest first. Used only by the periodic check. */
    private final Set<SocketWrapperBase<NioChannel>> connections = new LinkedHashSet<>();

    private Future<?> check;

    @Override
    public void start() throws Exception {
        super.start();
        check = getUtilityExecutor()
                .scheduleWithFixedDelay(this::dropExcess, CHECK_MILLIS, CHECK_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    public void stop() throws Exception {
        if (check != null) {
            check.cancel(false);
        }
        super.stop();
    }

    private void dropExcess() {
        Set<SocketWrapperBase<NioChannel>> open = getEndpoint().getConnections();
        connections.retainAll(open);
        connections.addAll(open);
        List<SocketWrapperBase<NioChannel>> waiting = connections.stream()
                .filter(connection ->
                        (((NioSocketWrapper) connection).interestOps() & (SelectionKey.OP_READ | SelectionKey.OP_WRITE))
                                != 0)
                .toList();
        // a thread holds a connection's lock while it processes a request
        List<SocketWrapperBase<NioChannel>> blocking = waiting.stream()
                .filter(connection -> ((ReentrantLock) connection.getLock()).isLocked())
                .toList();
        drop(blocking, blocking.size() - getMaxThreads() / 4);
        drop(waiting, open.size() - getMaxConnections() * 9 / 10);
    }

    private void drop(List<SocketWrapperBase<NioChannel>> candidates, int count) {
        if (count <= 0) {
            return;
        }
        Map<String, Deque<SocketChannel>> byNetwork = candidates.stream()
                .map(connection -> connection.getSocket().getIOChannel())
                .filter(Objects::nonNull) // closed meanwhile
                .collect(Collectors.groupingBy(
                        channel -> ClientNetwork.of(
                                channel.socket().getInetAddress().getHostAddress()),
                        LinkedHashMap::new,
                        Collectors.toCollection(ArrayDeque::new)));
        for (int i = 0; i < count; i++) {
            byNetwork.values().stream()
                    .max(Comparator.comparingInt(Deque::size))
                    .map(Deque::poll)
                    .ifPresent(this::shutDown);
        }
    }

    /** Tomcat then sees a disconnected client, and cleans up on its own thread. */
    private void shutDown(SocketChannel channel) {
        try {
            channel.shutdownInput().shutdownOutput();
        } catch (IOException e) {
            getLog().debug("The connection is already closed", e);
        }
    }
}
