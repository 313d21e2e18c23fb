package org.chancery.ledger.raft.membership;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.ledger.raft.storage.VoterDirectory;

/** Allocates loopback ports for local voters. */
public final class LoopbackPorts {

    public static final String HOST = "127.0.0.1";

    /** Below the ephemeral range, so that an outgoing connection cannot take the port first. */
    private static final int LAST_PORT = 32_767;

    private static final int FIRST_PORT = 20_000;
    private static final int MAX_ATTEMPTS = 1_000;

    private LoopbackPorts() {}

    /**
     * Chooses a voter's port: the configured one, else its previous one, else a free one. The choice is stored in the
     * voter's directory.
     *
     * @param others ports chosen for other voters; the result is added
     * @throws LedgerException.Unavailable if the configured port is taken
     */
    public static int port(VoterDirectory directory, int configured, Set<Integer> others) {
        if (configured != 0 && !isFree(configured)) {
            throw new LedgerException.Unavailable(
                    "Port " + configured + " on " + HOST + " is taken; configure another one, or 0 for a free one");
        }
        int port = configured != 0 ? configured : storedOrFree(directory, others);
        others.add(port);
        DataFiles.write(directory.address(), (HOST + ":" + port + "\n").getBytes(StandardCharsets.US_ASCII));
        return port;
    }

    private static int storedOrFree(VoterDirectory directory, Set<Integer> others) {
        return DataFiles.readText(directory.address())
                .map(String::strip)
                .filter(line -> line.matches(".*:\\d{1,5}"))
                .map(line -> Integer.parseInt(line.substring(line.lastIndexOf(':') + 1)))
                .filter(port -> port > 0 && !others.contains(port) && isFree(port))
                .orElseGet(() -> ThreadLocalRandom.current()
                        .ints(MAX_ATTEMPTS, FIRST_PORT, LAST_PORT + 1)
                        .filter(port -> !others.contains(port) && isFree(port))
                        .findFirst()
                        .orElseThrow(() -> new LedgerException.Unavailable("No port on " + HOST + " is free between "
                                + FIRST_PORT + " and " + LAST_PORT + "; configure the voters' ports")));
    }

    /** Returns whether the port can be bound now. */
    public static boolean isFree(int port) {
        return isFree(HOST, port);
    }

    /** Returns whether the port can be bound now. */
    public static boolean isFree(String host, int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getByName(host), port));
            return true;
        } catch (IOException taken) {
            return false;
        }
    }
}
