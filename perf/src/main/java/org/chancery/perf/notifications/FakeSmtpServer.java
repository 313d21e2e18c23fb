package org.chancery.perf.notifications;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.function.Consumer;

/** A minimal SMTP server (RFC 5321) with a delay that imitates scanning and storing each message. */
final class FakeSmtpServer implements AutoCloseable {

    /** @param nanos the {@link System#nanoTime} at which the message was accepted */
    record Mail(String headers, String text, long nanos) {}

    private final ServerSocket server = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
    private final Duration delay;
    private final Consumer<Mail> listener;

    /** @param listener called concurrently from many threads */
    FakeSmtpServer(Duration delay, Consumer<Mail> listener) throws IOException {
        this.delay = delay;
        this.listener = listener;
        Thread.ofPlatform().daemon().start(this::serve);
    }

    int port() {
        return server.getLocalPort();
    }

    private void serve() {
        try {
            while (true) {
                Socket client = server.accept();
                Thread.startVirtualThread(() -> handleSession(client));
            }
        } catch (IOException closed) {
            // the benchmark has finished
        }
    }

    private void handleSession(Socket client) {
        try (client) {
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII));
            PrintStream out = new PrintStream(client.getOutputStream(), true, StandardCharsets.US_ASCII);
            out.print("220 bench\r\n");
            for (String line = in.readLine(); line != null && !line.equals("QUIT"); line = in.readLine()) {
                if (line.equals("DATA")) {
                    out.print("354 go on\r\n");
                    receiveMessage(in);
                }
                out.print("250 ok\r\n");
            }
        } catch (IOException | InterruptedException gone) {
            // a lost message shows up as missing in the results
        }
    }

    private void receiveMessage(BufferedReader in) throws IOException, InterruptedException {
        StringBuilder message = new StringBuilder();
        for (String line = in.readLine(); !".".equals(line); line = in.readLine()) {
            if (line == null) {
                throw new IOException("truncated message");
            }
            message.append(line).append('\n');
        }
        Thread.sleep(delay);
        String[] parts = message.toString().split("\n\n", 2);
        String text = new String(Base64.getMimeDecoder().decode(parts[1]), StandardCharsets.UTF_8);
        listener.accept(new Mail(parts[0], text, System.nanoTime()));
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
