package org.chancery.perf.hosts;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.perf.ChildProcesses;

/** A set of hosts, each with a network, disk and clock that can fail independently. Hosts are numbered from 0. */
public final class VirtualHosts implements AutoCloseable {

    /** The size of each disk. */
    private static final int DISK_MEGABYTES = 3_000;

    /** The required programs and their Debian packages. */
    private static final Map<String, String> PROGRAMS = Map.of(
            "ip", "iproute2",
            "nsenter", "util-linux",
            "losetup", "mount",
            "mkfs.ext4", "e2fsprogs",
            "nft", "nftables",
            "vde_switch", "vde-switch",
            "wirefilter", "vde-wirefilter");

    private final VirtualNetwork network;
    private final List<VirtualDisk> disks = new ArrayList<>();
    private final List<VirtualHostClock> clocks = new ArrayList<>();
    private final Path directory;
    private final Thread shutdownHook = new Thread(this::closeAtExit, "virtual-hosts-cleanup");

    /** @param directory the directory for disk images and mount points; its path must be short */
    public VirtualHosts(int count, Path directory) throws IOException, InterruptedException {
        this.directory = directory;
        network = new VirtualNetwork(count, directory);
        Runtime.getRuntime().addShutdownHook(shutdownHook);
        try {
            for (int host = 0; host < count; host++) {
                disks.add(new VirtualDisk(
                        directory.resolve("disk-" + host), directory.resolve("host-" + host), DISK_MEGABYTES));
                clocks.add(new VirtualHostClock(directory.resolve("clock-" + host)));
            }
        } catch (IOException | InterruptedException | RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Describes what this machine lacks for virtual hosts; empty if nothing is missing. */
    public static Optional<String> findMissingPrerequisite() throws InterruptedException {
        List<String> packages = new ArrayList<>(PROGRAMS.entrySet().stream()
                .filter(program -> !isInstalled(program.getKey()))
                .map(Map.Entry::getValue)
                .sorted()
                .toList());
        if (!VirtualHostClock.isAvailable()) {
            packages.add("faketime");
        }
        if (!packages.isEmpty()) {
            return Optional.of("it needs Linux with the packages " + String.join(", ", packages));
        }
        String probe = "chprobe" + ProcessHandle.current().pid();
        try {
            ChildProcesses.runLine("ip netns add " + probe);
            ChildProcesses.runLine("ip netns delete " + probe);
            ChildProcesses.runLine("losetup -f");
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("creating namespaces and loop devices needs root: " + e.getMessage());
        }
    }

    private static boolean isInstalled(String program) {
        return Stream.of("/usr/sbin", "/usr/bin", "/sbin", "/bin")
                .anyMatch(binDirectory -> Files.isExecutable(Path.of(binDirectory, program)));
    }

    public VirtualNetwork network() {
        return network;
    }

    public VirtualDisk disk(int host) {
        return disks.get(host);
    }

    /** Returns the mount point of a host's disk. */
    public Path mountPoint(int host) {
        return directory.resolve("host-" + host);
    }

    public VirtualHostClock clock(int host) {
        return clocks.get(host);
    }

    /** Returns a process builder that runs the command on this host, with its clock. */
    public ProcessBuilder process(int host, List<String> command) {
        ProcessBuilder process = network.process(host, command);
        process.environment().putAll(clock(host).environment());
        return process;
    }

    /** Kills all processes on the hosts and removes everything except the disk images. */
    @Override
    public void close() throws IOException, InterruptedException {
        try {
            Runtime.getRuntime().removeShutdownHook(shutdownHook);
        } catch (IllegalStateException exiting) {
            return; // the shutdown hook cleans up
        }
        tearDown();
    }

    /** Cleans up after an aborted run, so that no namespaces are left behind. */
    private void closeAtExit() {
        try {
            tearDown();
        } catch (IOException | InterruptedException e) {
            System.err.println("Could not remove the virtual hosts: " + e);
        }
    }

    private void tearDown() throws IOException, InterruptedException {
        network.killProcesses();
        for (VirtualDisk disk : disks) {
            disk.close();
        }
        disks.clear();
        network.close();
    }
}
