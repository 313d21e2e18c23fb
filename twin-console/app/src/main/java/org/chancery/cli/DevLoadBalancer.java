package org.chancery.cli;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A TCP load balancer for a cluster on one machine. All connections go to one node, because UI state is local to a
 * node. Failover is immediate if that node refuses connections, and delayed if it is only not ready, because switching
 * reloads all pages. On separate machines, use a TLS-terminating proxy instead.
 */
final class DevLoadBalancer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DevLoadBalancer.class);
    private static final int CONNECT_TIMEOUT_MILLIS = 1_000;
    private static final long RETRY_DELAY_NANOS = 100_000_000;

    /** Longer than an election, during which no node is ready. */
    private static final Duration FAILOVER_TIMEOUT = Duration.ofSeconds(10);

    private static final int CHECKS_PER_TIMEOUT = 10;
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(3);

    private final ServerSocket serverSocket;
    private final List<NodeProcess> nodes;
    private final Duration failoverTimeout;
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    /** Open connections to the nodes. */
    private final Set<Socket> connections = ConcurrentHashMap.newKeySet();

    private volatile boolean used;
    private volatile int current;

    private DevLoadBalancer(ServerSocket serverSocket, List<NodeProcess> nodes, Duration failoverTimeout) {
        this.serverSocket = serverSocket;
        this.nodes = List.copyOf(nodes);
        this.failoverTimeout = failoverTimeout;
    }

    static DevLoadBalancer open(int port, List<NodeProcess> nodes) throws IOException {
        return open(new ServerSocket(port, 0, InetAddress.getLoopbackAddress()), nodes, FAILOVER_TIMEOUT);
    }

    /** @param failoverTimeout how long a node may be unready before traffic moves to a ready one */
    static DevLoadBalancer open(ServerSocket serverSocket, List<NodeProcess> nodes, Duration failoverTimeout) {
        DevLoadBalancer open = new DevLoadBalancer(serverSocket, nodes, failoverTimeout);
        DaemonThreads.named("load-balancer").start(open::accept);
        DaemonThreads.named("load-balancer-watch").start(open::monitorReadiness);
        return open;
    }

    /** Checks readiness only after the first connection, because the start-up order of nodes is irrelevant. */
    private void monitorReadiness() {
        long readyAt = System.nanoTime();
        while (!serverSocket.isClosed()) {
            if (!used || isReady(current)) {
                readyAt = System.nanoTime();
            } else if (System.nanoTime() - readyAt > failoverTimeout.toNanos()) {
                IntStream.range(0, nodes.size())
                        .filter(this::isReady)
                        .findFirst()
                        .ifPresent(this::switchTo);
            }
            LockSupport.parkNanos(failoverTimeout.toNanos() / CHECKS_PER_TIMEOUT);
        }
    }

    private boolean isReady(int node) {
        URI readiness = URI.create("http://127.0.0.1:" + nodes.get(node).port() + "/actuator/health/readiness");
        try {
            return http.send(
                                    HttpRequest.newBuilder(readiness)
                                            .timeout(RESPONSE_TIMEOUT)
                                            .build(),
                                    BodyHandlers.discarding())
                            .statusCode()
                    == HttpURLConnection.HTTP_OK;
        } catch (IOException | InterruptedException unreachable) {
            return false;
        }
    }

    private void switchTo(int node) {
        current = node;
        connections.stream()
                .filter(open -> open.getPort() != nodes.get(node).port())
                .forEach(DevLoadBalancer::close);
    }

    private void accept() {
        while (!serverSocket.isClosed()) {
            try {
                Socket client = serverSocket.accept();
                Thread.ofVirtual().start(() -> forward(client));
            } catch (IOException e) {
                LOG.debug("Failed to accept a connection", e);
                LockSupport.parkNanos(RETRY_DELAY_NANOS); // for example, too many open files
            }
        }
    }

    private void forward(Socket client) {
        try (client;
                Socket node = connect()) {
            used = true;
            connections.add(node);
            Thread back = Thread.ofVirtual().start(() -> copy(node, client));
            copy(client, node);
            back.join();
            connections.remove(node);
        } catch (IOException | InterruptedException e) {
            LOG.debug("No node accepted the connection", e);
        }
    }

    private Socket connect() throws IOException {
        int first = current;
        for (int i = 0; i < nodes.size(); i++) {
            int tried = (first + i) % nodes.size();
            if (!nodes.get(tried).hasConsole()) {
                continue;
            }
            Socket node = new Socket();
            try {
                node.connect(
                        new InetSocketAddress(
                                InetAddress.getLoopbackAddress(),
                                nodes.get(tried).port()),
                        CONNECT_TIMEOUT_MILLIS);
                current = tried;
                return node;
            } catch (IOException down) {
                node.close();
            }
        }
        throw new IOException("no node is reachable");
    }

    private static void copy(Socket from, Socket to) {
        try {
            InputStream in = from.getInputStream();
            in.transferTo(to.getOutputStream());
            to.shutdownOutput();
        } catch (IOException ended) {
            close(from);
            close(to);
        }
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("Already closed", e);
        }
    }

    @Override
    public void close() {
        try {
            serverSocket.close();
        } catch (IOException e) {
            LOG.debug("Already closed", e);
        }
    }
}
