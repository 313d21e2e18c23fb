package org.chancery.console;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/**
 * A TCP proxy that holds a local port from before its target server starts until after it stops. Connections are
 * dropped while there is no server.
 */
final class ReservedPortProxy implements AutoCloseable {

    private static final int BACKLOG = 50;

    private final ServerSocket listener;
    private volatile int targetPort;

    ReservedPortProxy() throws IOException {
        listener = new ServerSocket(0, BACKLOG, InetAddress.getLoopbackAddress());
        Thread.ofPlatform().daemon().name("relay").start(this::accept);
    }

    int port() {
        return listener.getLocalPort();
    }

    /** Sets the target server's port. */
    void forwardTo(int port) {
        targetPort = port;
    }

    private void accept() {
        try {
            while (true) {
                Socket caller = listener.accept();
                Thread.ofVirtual().start(() -> forward(caller));
            }
        } catch (IOException e) {
            // closed
        }
    }

    private void forward(Socket caller) {
        try (caller) {
            if (targetPort == 0) {
                return;
            }
            try (Socket server = new Socket(InetAddress.getLoopbackAddress(), targetPort)) {
                Thread responses = Thread.ofVirtual().start(() -> copy(server, caller));
                copy(caller, server);
                responses.join();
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
        listener.close();
    }
}
