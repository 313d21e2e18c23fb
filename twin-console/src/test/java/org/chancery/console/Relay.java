package org.chancery.console;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/**
 * A TCP proxy that holds a local port from before its target server starts until after it stops. Connections are
 * dropped while there is no server.
 */
final class Relay implements AutoCloseable {

    private static final int WAITING = 50;

    private final ServerSocket front;
    private volatile int behind;

    Relay() throws IOException {
        front = new ServerSocket(0, WAITING, InetAddress.getLoopbackAddress());
        Thread.ofPlatform().daemon().name("relay").start(this::accept);
    }

    int port() {
        return front.getLocalPort();
    }

    /** Sets the target server's port. */
    void to(int port) {
        behind = port;
    }

    private void accept() {
        try {
            while (true) {
                Socket caller = front.accept();
                Thread.ofVirtual().start(() -> pass(caller));
            }
        } catch (IOException e) {
            // closed
        }
    }

    private void pass(Socket caller) {
        try (caller) {
            if (behind == 0) {
                return;
            }
            try (Socket server = new Socket(InetAddress.getLoopbackAddress(), behind)) {
                Thread answers = Thread.ofVirtual().start(() -> copy(server, caller));
                copy(caller, server);
                answers.join();
            }
        } catch (IOException e) {
            // drops the connection
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void copy(Socket from, Socket to) {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
            to.shutdownOutput();
        } catch (IOException e) {
            // one side disconnected; the other will detect it
        }
    }

    @Override
    public void close() throws IOException {
        front.close();
    }
}
