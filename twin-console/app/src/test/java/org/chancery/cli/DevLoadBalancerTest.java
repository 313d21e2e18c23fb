package org.chancery.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests routing from the shared endpoint when a node is alive but unusable. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DevLoadBalancerTest {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final int READY = 200;
    private static final int NOT_READY = 503;

    private final List<AutoCloseable> opened = new ArrayList<>();
    private final CountDownLatch probed = new CountDownLatch(25);
    private int port;

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable one : opened) {
            one.close();
        }
    }

    @Test
    @Tag(Suite.CLUSTER)
    void clientOfAPausedNodeIsDisconnectedAndReachesTheNext() throws IOException {
        ServerSocket stopped = new ServerSocket(0, 0, LOOPBACK);
        opened.add(stopped);
        open(stopped.getLocalPort(), startNode("second", READY));

        assertThat(sendRequest()).isEmpty();
        assertThat(sendRequest()).endsWith("second");
    }

    @Test
    void nodeThatIsNotReadyLosesItsVisitorsToOneThatIs() throws Exception {
        open(startNode("first", NOT_READY), startNode("second", NOT_READY), startNode("third", READY));

        while (!sendRequest().endsWith("third")) {
            TimeUnit.MILLISECONDS.sleep(20);
        }
    }

    /** Without a quorum no node is ready, so users keep their screens, which show the reason. */
    @Test
    void clientsStayWhileNoOtherNodeIsReady() throws Exception {
        open(startNode("first", NOT_READY), startNode("second", NOT_READY));

        assertThat(sendRequest()).endsWith("first");
        assertThat(probed.await(1, TimeUnit.MINUTES)).isTrue();
        assertThat(sendRequest()).endsWith("first");
    }

    private int startNode(String name, int readiness) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0);
        server.createContext("/actuator/health/readiness", call -> {
            call.sendResponseHeaders(readiness, -1);
            call.close();
            probed.countDown();
        });
        server.createContext("/", call -> {
            call.sendResponseHeaders(READY, name.length());
            call.getResponseBody().write(name.getBytes(UTF_8));
            call.close();
        });
        server.start();
        opened.add(() -> server.stop(0));
        return server.getAddress().getPort();
    }

    private void open(int... ports) throws IOException {
        ServerSocket listener = new ServerSocket(0, 0, LOOPBACK);
        port = listener.getLocalPort();
        List<NodeProcess> nodes = Arrays.stream(ports)
                .mapToObj(own -> new NodeProcess("node", Path.of("unused"), own, List.of(), System.out))
                .toList();
        opened.add(DevLoadBalancer.open(listener, nodes, Duration.ofMillis(300)));
    }

    /** Returns the full response, or an empty string if the load balancer disconnected. */
    private String sendRequest() {
        try (Socket socket = new Socket(LOOPBACK, port)) {
            socket.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        } catch (IOException disconnected) {
            return "";
        }
    }
}
