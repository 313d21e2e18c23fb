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
public final class LocalLine {

    private static final ScheduledExecutorService WATCH = Executors.newSingleThreadScheduledExecutor(
            task -> Thread.ofPlatform().daemon().name("line-watch").unstarted(task));

    private LocalLine() {}

    /** Serves requests until the process exits, each on its own thread. */
    public static void answer(Path socket, UnaryOperator<String> answerer) throws IOException {
        Files.deleteIfExists(socket); // left by a killed process
        ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        server.bind(UnixDomainSocketAddress.of(socket), 100);
        Thread.ofPlatform().name("line").start(() -> {
            while (true) {
                try {
                    SocketChannel caller = server.accept();
                    Thread.ofPlatform().name("answer").start(() -> answer(caller, answerer));
                } catch (IOException e) {
                    throw new IllegalStateException(e);
                }
            }
        });
    }

    private static void answer(SocketChannel caller, UnaryOperator<String> answerer) {
        try (caller) {
            write(caller, answerer.apply(read(caller)));
        } catch (IOException gone) {
            // the caller has stopped waiting
        }
    }

    /**
     * @throws ConnectException if no node is listening; the request was not sent
     * @throws IOException if no response arrived in time; the outcome is unknown
     */
    public static String ask(Path socket, String question, Duration patience) throws IOException {
        try (SocketChannel node = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            ScheduledFuture<?> end = WATCH.schedule(() -> close(node), patience.toMillis(), TimeUnit.MILLISECONDS);
            try {
                connect(node, socket);
                write(node, question);
                node.shutdownOutput();
                String answer = read(node);
                if (answer.isEmpty()) {
                    throw new IOException("it hung up");
                }
                return answer;
            } finally {
                end.cancel(false);
            }
        }
    }

    private static void connect(SocketChannel line, Path socket) throws ConnectException {
        try {
            line.connect(UnixDomainSocketAddress.of(socket));
        } catch (IOException nobody) { // includes the case that the socket file does not exist yet
            ConnectException told = new ConnectException(socket + ": " + nobody.getMessage());
            told.initCause(nobody);
            throw told;
        }
    }

    private static void close(SocketChannel line) {
        try {
            line.close();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void write(SocketChannel line, String text) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
        while (bytes.hasRemaining()) {
            line.write(bytes);
        }
    }

    private static String read(SocketChannel line) throws IOException {
        InputStream in = Channels.newInputStream(line);
        return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
}
