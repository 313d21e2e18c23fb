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
public record LedgerNodeConfig(
        String origin,
        Path data,
        List<Integer> ports,
        Duration appendTimeout,
        int witnesses,
        SigningConfig signing,
        DiskSpace disk) {

    private static final int DEFAULT_WITNESSES = 2;

    /** Creates a configuration without disk space monitoring. */
    public LedgerNodeConfig(
            String origin,
            Path data,
            List<Integer> ports,
            Duration appendTimeout,
            int witnesses,
            SigningConfig signing) {
        this(origin, data, ports, appendTimeout, witnesses, signing, DiskSpace.unlimited());
    }

    /** Creates a configuration that signs with Ed25519 only. */
    public LedgerNodeConfig(String origin, Path data, List<Integer> ports, Duration appendTimeout, int witnesses) {
        this(origin, data, ports, appendTimeout, witnesses, SigningConfig.ED25519_ONLY);
    }

    /** Creates a configuration with two witnesses. */
    public LedgerNodeConfig(String origin, Path data, List<Integer> ports, Duration appendTimeout) {
        this(origin, data, ports, appendTimeout, DEFAULT_WITNESSES);
    }

    /** Returns a copy with the given signing configuration. */
    public LedgerNodeConfig withSigning(SigningConfig other) {
        return new LedgerNodeConfig(origin, data, ports, appendTimeout, witnesses, other, disk);
    }

    /** Returns a copy that monitors the given disk space. */
    public LedgerNodeConfig withDiskSpace(DiskSpace disks) {
        return new LedgerNodeConfig(origin, data, ports, appendTimeout, witnesses, signing, disks);
    }

    /** Three voters on free ports of the loopback interface, and two witnesses. */
    public static LedgerNodeConfig singleMachine(String origin, Path data) {
        return new LedgerNodeConfig(origin, data, List.of(0, 0, 0), Duration.ofSeconds(4));
    }
}
