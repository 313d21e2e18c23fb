package org.chancery.perf.notices;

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

/** Just enough of an SMTP server (RFC 5321) to take our mail, as slowly as one that scans it and writes it down. */
final class MailSink implements AutoCloseable {

    /** @param nanos {@link System#nanoTime} at which it was accepted */
    record Mail(String head, String text, long nanos) {}

    private final ServerSocket server = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
    private final Duration delay;
    private final Consumer<Mail> taker;

    /** @param taker is called by many threads */
    MailSink(Duration delay, Consumer<Mail> taker) throws IOException {
        this.delay = delay;
        this.taker = taker;
        Thread.ofPlatform().daemon().start(this::serve);
    }

    int port() {
        return server.getLocalPort();
    }

    private void serve() {
        try {
            while (true) {
                Socket client = server.accept();
                Thread.startVirtualThread(() -> converse(client));
            }
        } catch (IOException closed) {
            // the bench is over
        }
    }

    private void converse(Socket client) {
        try (client) {
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII));
            PrintStream out = new PrintStream(client.getOutputStream(), true, StandardCharsets.US_ASCII);
            out.print("220 bench\r\n");
            for (String line = in.readLine(); line != null && !line.equals("QUIT"); line = in.readLine()) {
                if (line.equals("DATA")) {
                    out.print("354 go on\r\n");
                    take(in);
                }
                out.print("250 ok\r\n");
            }
        } catch (IOException | InterruptedException gone) {
            // what was not taken is missed by the count
        }
    }

    private void take(BufferedReader in) throws IOException, InterruptedException {
        StringBuilder all = new StringBuilder();
        for (String line = in.readLine(); !".".equals(line); line = in.readLine()) {
            if (line == null) {
                throw new IOException("half a message");
            }
            all.append(line).append('\n');
        }
        Thread.sleep(delay);
        String[] parts = all.toString().split("\n\n", 2);
        String text = new String(Base64.getMimeDecoder().decode(parts[1]), StandardCharsets.UTF_8);
        taker.accept(new Mail(parts[0], text, System.nanoTime()));
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
