package org.chancery.perf.faults;

import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/** Text requests and responses over a Unix domain socket, so clients can reach a node despite network faults. */
public final class UnixSocketRpc {

    private static final ScheduledExecutorService TIMEOUT_SCHEDULER = Executors.newSingleThreadScheduledExecutor(
            task -> Thread.ofPlatform().daemon().name("rpc-timeout").unstarted(task));

    private UnixSocketRpc() {}

    /** Serves requests until the process exits, each on its own thread. */
    public static void serve(Path socket, UnaryOperator<String> handler) throws IOException {
        Files.deleteIfExists(socket); // left by a killed process
        ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        server.bind(UnixDomainSocketAddress.of(socket), 100);
        Thread.ofPlatform().name("rpc-accept").start(() -> {
            while (true) {
                try {
                    SocketChannel caller = server.accept();
                    Thread.ofPlatform().name("rpc-handler").start(() -> serve(caller, handler));
                } catch (IOException e) {
                    throw new IllegalStateException(e);
                }
            }
        });
    }

    private static void serve(SocketChannel caller, UnaryOperator<String> handler) {
        try (caller) {
            write(caller, handler.apply(read(caller)));
        } catch (IOException gone) {
            // the caller has stopped waiting
        }
    }

    /**
     * @throws ConnectException if no node is listening; the request was not sent
     * @throws IOException if no response arrived in time; the outcome is unknown
     */
    public static String call(Path socket, String request, Duration timeout) throws IOException {
        try (SocketChannel node = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            ScheduledFuture<?> timeoutTask =
                    TIMEOUT_SCHEDULER.schedule(() -> close(node), timeout.toMillis(), TimeUnit.MILLISECONDS);
            try {
                connect(node, socket);
                write(node, request);
                node.shutdownOutput();
                String response = read(node);
                if (response.isEmpty()) {
                    throw new IOException("connection closed");
                }
                return response;
            } finally {
                timeoutTask.cancel(false);
            }
        }
    }

    private static void connect(SocketChannel channel, Path socket) throws ConnectException {
        try {
            channel.connect(UnixDomainSocketAddress.of(socket));
        } catch (IOException cause) { // includes the case that the socket file does not exist yet
            ConnectException failure = new ConnectException(socket + ": " + cause.getMessage());
            failure.initCause(cause);
            throw failure;
        }
    }

    private static void close(SocketChannel channel) {
        try {
            channel.close();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void write(SocketChannel channel, String text) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
    }

    private static String read(SocketChannel channel) throws IOException {
        InputStream in = Channels.newInputStream(channel);
        return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
}
