package org.chancery.ledger;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/**
 * Allocates ports that stay free until a test node binds them, and while it is stopped. They are below the ephemeral
 * port range. Each process reserves its own blocks by holding the first port of each until it exits.
 */
public final class PortAllocator {

    private static final int FIRST = 12_000;
    private static final int END = 18_000;
    private static final int BLOCK = 100;

    /** Prevents the sockets from being closed by garbage collection. */
    private static final List<ServerSocket> HELD = new ArrayList<>();

    private static int next = FIRST;

    private PortAllocator() {}

    /** Returns a free loopback port, never the same one twice. */
    public static synchronized int next() {
        while (next < END) {
            int port = next++;
            boolean startsBlock = port % BLOCK == 0;
            try {
                ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
                if (!startsBlock) {
                    socket.close();
                    return port;
                }
                HELD.add(socket);
            } catch (IOException taken) {
                next = port + (startsBlock ? BLOCK : 1);
            }
        }
        throw new IllegalStateException("no port is left from " + FIRST + " to " + END);
    }
}
