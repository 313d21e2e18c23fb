package org.chancery;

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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A TCP load balancer for a cluster on one machine. All connections go to one node, because UI state is local to a
 * node. Failover is immediate if that node refuses connections, and delayed if it is only not ready, because switching
 * reloads all pages. On separate machines, use a TLS-terminating proxy instead (OPERATING).
 */
final class FrontDoor implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(FrontDoor.class);
    private static final int CONNECT_MILLIS = 1_000;
    private static final long AGAIN_NANOS = 100_000_000;

    /** Longer than an election, during which no node is ready. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private static final int LOOKS = 10;
    private static final Duration ANSWER = Duration.ofSeconds(3);

    private final ServerSocket door;
    private final List<NodeProcess> nodes;
    private final Duration patience;
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    /** Open connections to the nodes. */
    private final Set<Socket> connections = ConcurrentHashMap.newKeySet();

    private volatile boolean visited;
    private volatile int current;

    private FrontDoor(ServerSocket door, List<NodeProcess> nodes, Duration patience) {
        this.door = door;
        this.nodes = List.copyOf(nodes);
        this.patience = patience;
    }

    static FrontDoor open(int port, List<NodeProcess> nodes) throws IOException {
        return open(new ServerSocket(port, 0, InetAddress.getLoopbackAddress()), nodes, PATIENCE);
    }

    /** @param patience how long a node may be unready before traffic moves to a ready one */
    static FrontDoor open(ServerSocket door, List<NodeProcess> nodes, Duration patience) {
        FrontDoor open = new FrontDoor(door, nodes, patience);
        Thread.ofPlatform().daemon().name("front-door").start(open::accept);
        Thread.ofPlatform().daemon().name("front-door-watch").start(open::watch);
        return open;
    }

    /** Checks readiness only after the first connection, because the start-up order of nodes is irrelevant. */
    private void watch() {
        long readyAt = System.nanoTime();
        while (!door.isClosed()) {
            if (!visited || isReady(current)) {
                readyAt = System.nanoTime();
            } else if (System.nanoTime() - readyAt > patience.toNanos()) {
                IntStream.range(0, nodes.size())
                        .filter(this::isReady)
                        .findFirst()
                        .ifPresent(this::turnTo);
            }
            LockSupport.parkNanos(patience.toNanos() / LOOKS);
        }
    }

    private boolean isReady(int node) {
        URI readiness = URI.create("http://127.0.0.1:" + nodes.get(node).port() + "/actuator/health/readiness");
        try {
            return http.send(HttpRequest.newBuilder(readiness).timeout(ANSWER).build(), BodyHandlers.discarding())
                            .statusCode()
                    == HttpURLConnection.HTTP_OK;
        } catch (IOException | InterruptedException silent) {
            return false;
        }
    }

    private void turnTo(int node) {
        current = node;
        connections.stream()
                .filter(open -> open.getPort() != nodes.get(node).port())
                .forEach(FrontDoor::close);
    }

    private void accept() {
        while (!door.isClosed()) {
            try {
                Socket client = door.accept();
                Thread.ofVirtual().start(() -> lead(client));
            } catch (IOException e) {
                LOG.debug("Failed to accept a connection", e);
                LockSupport.parkNanos(AGAIN_NANOS); // for example, too many open files
            }
        }
    }

    private void lead(Socket client) {
        try (client;
                Socket node = connect()) {
            visited = true;
            connections.add(node);
            Thread back = Thread.ofVirtual().start(() -> pour(node, client));
            pour(client, node);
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
                        CONNECT_MILLIS);
                current = tried;
                return node;
            } catch (IOException down) {
                node.close();
            }
        }
        throw new IOException("no node is reachable");
    }

    private static void pour(Socket from, Socket to) {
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
            door.close();
        } catch (IOException e) {
            LOG.debug("Already closed", e);
        }
    }
}
