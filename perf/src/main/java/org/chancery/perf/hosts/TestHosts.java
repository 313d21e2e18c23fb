package org.chancery.perf.hosts;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A set of hosts, each with a network, disk and clock that can fail independently. Hosts are numbered from 0. */
public final class TestHosts implements AutoCloseable {

    /** The size of each disk. */
    private static final int MEGABYTES = 3_000;

    /** The required programs and their Debian packages. */
    private static final Map<String, String> PROGRAMS = Map.of(
            "ip", "iproute2",
            "nsenter", "util-linux",
            "losetup", "mount",
            "mkfs.ext4", "e2fsprogs",
            "nft", "nftables",
            "vde_switch", "vde-switch",
            "wirefilter", "vde-wirefilter");

    private final TestNetwork network;
    private final List<TestDisk> disks = new ArrayList<>();
    private final List<TestClock> clocks = new ArrayList<>();
    private final Path folder;
    private final Thread atExit = new Thread(this::closeAtExit, "test-hosts-end");

    /** @param folder the directory for disk images and mount points; its path must be short */
    public TestHosts(int count, Path folder) throws IOException, InterruptedException {
        this.folder = folder;
        network = new TestNetwork(count, folder);
        Runtime.getRuntime().addShutdownHook(atExit);
        try {
            for (int host = 0; host < count; host++) {
                disks.add(new TestDisk(folder.resolve("disk-" + host), folder.resolve("host-" + host), MEGABYTES));
                clocks.add(new TestClock(folder.resolve("clock-" + host)));
            }
        } catch (IOException | InterruptedException | RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Describes what this machine lacks for virtual hosts; empty if nothing is missing. */
    public static Optional<String> lack() throws InterruptedException {
        List<String> packages = new ArrayList<>(PROGRAMS.entrySet().stream()
                .filter(program -> !isInstalled(program.getKey()))
                .map(Map.Entry::getValue)
                .sorted()
                .toList());
        if (!TestClock.isThere()) {
            packages.add("faketime");
        }
        if (!packages.isEmpty()) {
            return Optional.of("it takes Linux with the packages " + String.join(", ", packages));
        }
        String probe = "chprobe" + ProcessHandle.current().pid();
        try {
            Shell.line("ip netns add " + probe);
            Shell.line("ip netns delete " + probe);
            Shell.line("losetup -f");
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("namespaces or disks in files cannot be made, which takes root: " + e.getMessage());
        }
    }

    private static boolean isInstalled(String program) {
        return Stream.of("/usr/sbin", "/usr/bin", "/sbin", "/bin")
                .anyMatch(place -> Files.isExecutable(Path.of(place, program)));
    }

    public TestNetwork network() {
        return network;
    }

    public TestDisk disk(int host) {
        return disks.get(host);
    }

    /** Returns the mount point of a host's disk. */
    public Path mounted(int host) {
        return folder.resolve("host-" + host);
    }

    public TestClock clock(int host) {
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
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException exiting) {
            return; // the shutdown hook cleans up
        }
        end();
    }

    /** Cleans up after an aborted run, so that no namespaces are left behind. */
    private void closeAtExit() {
        try {
            end();
        } catch (IOException | InterruptedException e) {
            System.err.println("The hosts could not be taken away: " + e);
        }
    }

    private void end() throws IOException, InterruptedException {
        network.endProcesses();
        for (TestDisk disk : disks) {
            disk.close();
        }
        disks.clear();
        network.close();
    }
}
