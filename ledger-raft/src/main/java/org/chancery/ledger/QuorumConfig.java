package org.chancery.ledger;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Configuration of the voters in one process.
 *
 * @param origin the log's name, first line of every checkpoint, e.g. {@code chancery.example/main}
 * @param data directory with one subdirectory per voter
 * @param ports one loopback port per voter; 0 picks a free port, which is reused on later starts
 * @param appendTimeout time an append waits for a quorum before its outcome is reported as unknown
 * @param witnesses number of in-process witnesses, each with its own directory and key
 * @param signing checkpoint signing keys in addition to Ed25519
 * @param disk free space on the disks that hold {@code data}
 */
public record QuorumConfig(
        String origin,
        Path data,
        List<Integer> ports,
        Duration appendTimeout,
        int witnesses,
        Signing signing,
        DiskSpace disk) {

    private static final int USUAL_WITNESSES = 2;

    /** Creates a configuration without disk space monitoring. */
    public QuorumConfig(
            String origin, Path data, List<Integer> ports, Duration appendTimeout, int witnesses, Signing signing) {
        this(origin, data, ports, appendTimeout, witnesses, signing, DiskSpace.unlimited());
    }

    /** Creates a configuration that signs with Ed25519 only. */
    public QuorumConfig(String origin, Path data, List<Integer> ports, Duration appendTimeout, int witnesses) {
        this(origin, data, ports, appendTimeout, witnesses, Signing.PLAIN);
    }

    /** Creates a configuration with two witnesses. */
    public QuorumConfig(String origin, Path data, List<Integer> ports, Duration appendTimeout) {
        this(origin, data, ports, appendTimeout, USUAL_WITNESSES);
    }

    /** Returns a copy with the given signing configuration. */
    public QuorumConfig signingWith(Signing other) {
        return new QuorumConfig(origin, data, ports, appendTimeout, witnesses, other, disk);
    }

    /** Returns a copy that monitors the given disk space. */
    public QuorumConfig watching(DiskSpace disks) {
        return new QuorumConfig(origin, data, ports, appendTimeout, witnesses, signing, disks);
    }

    /** Three voters on free ports of the loopback interface, and two witnesses. */
    public static QuorumConfig singleMachine(String origin, Path data) {
        return new QuorumConfig(origin, data, List.of(0, 0, 0), Duration.ofSeconds(4));
    }
}
