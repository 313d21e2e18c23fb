package org.chancery.perf.faults;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import org.chancery.perf.hosts.VirtualDisk;
import org.chancery.perf.hosts.VirtualNetwork.PartitionMode;

/** A fault injected into one node while the others keep running. */
enum NodeFault {
    KILLED(Category.PROCESS),
    /** Paused for longer than an election, so another node leads when it resumes. */
    PAUSED(Category.PROCESS),
    PARTITIONED(Category.NETWORK),
    INBOUND_BLOCKED(Category.NETWORK),
    OUTBOUND_BLOCKED(Category.NETWORK),
    HIGH_LATENCY(Category.NETWORK),
    PACKET_LOSS(Category.NETWORK),
    DISK_FULL(Category.DISK),
    DISK_SLOW(Category.DISK),
    CLOCK_SKEW(Category.CLOCK);

    private static final int MAX_DELAY_MILLIS = 150;
    private static final int MAX_LOSS_PERCENT = 40;
    private static final int MAX_WRITES_PER_SECOND = 40;
    private static final int MAX_SKEW_SECONDS = 2 * 3_600;

    /** The largest clock offset, in either direction. */
    static final Duration MAX_CLOCK_SKEW = Duration.ofSeconds(MAX_SKEW_SECONDS);

    private final Category category;

    /** The part of a node that fails. All except process faults need a separate host per node. */
    private enum Category {
        PROCESS,
        NETWORK,
        DISK,
        CLOCK
    }

    NodeFault(Category category) {
        this.category = category;
    }

    /**
     * Returns the supported faults in random order.
     *
     * @param onHosts whether each node has its own host
     */
    static List<NodeFault> supported(boolean onHosts, Random random) {
        List<NodeFault> faults = new ArrayList<>(Arrays.stream(values())
                .filter(fault -> fault.isSupported(onHosts))
                .toList());
        Collections.shuffle(faults, random);
        return faults;
    }

    /** Returns the faults that cannot be injected on this machine. */
    static List<NodeFault> unsupported(boolean onHosts) {
        return Arrays.stream(values())
                .filter(fault -> !fault.isSupported(onHosts))
                .toList();
    }

    private boolean isSupported(boolean onHosts) {
        return category == Category.PROCESS || onHosts && (this != DISK_SLOW || VirtualDisk.canThrottle());
    }

    /**
     * Returns the first fault of each category, plus both process faults, since a paused process keeps its state and a
     * killed one does not.
     */
    static List<NodeFault> onePerCategory(List<NodeFault> faults) {
        Set<Category> seen = EnumSet.noneOf(Category.class);
        return faults.stream()
                .filter(fault -> fault.category == Category.PROCESS || seen.add(fault.category))
                .toList();
    }

    /** @param random determines the severity */
    void inject(MultiProcessCluster cluster, int node, Random random) throws IOException, InterruptedException {
        switch (this) {
            case KILLED -> cluster.kill(node);
            case PAUSED -> cluster.signal(node, "STOP");
            case PARTITIONED -> cluster.hosts().network().partition(node, PartitionMode.BOTH_WAYS);
            case INBOUND_BLOCKED -> cluster.hosts().network().partition(node, PartitionMode.INBOUND);
            case OUTBOUND_BLOCKED -> cluster.hosts().network().partition(node, PartitionMode.OUTBOUND);
            case HIGH_LATENCY -> cluster.hosts().network().delay(node, 1 + random.nextInt(MAX_DELAY_MILLIS));
            case PACKET_LOSS -> cluster.hosts().network().dropPackets(node, 1 + random.nextInt(MAX_LOSS_PERCENT));
            case DISK_FULL -> cluster.hosts().disk(node).fill();
            case DISK_SLOW ->
                cluster.hosts().disk(node).throttle(cluster.pid(node), 1 + random.nextInt(MAX_WRITES_PER_SECOND));
            case CLOCK_SKEW ->
                cluster.hosts()
                        .clock(node)
                        .setOffset(Duration.ofSeconds(random.nextInt(2 * MAX_SKEW_SECONDS) - MAX_SKEW_SECONDS));
        }
    }

    /** Ends the fault and performs the operator's recovery steps. */
    void heal(MultiProcessCluster cluster, int node) throws IOException, InterruptedException {
        switch (this) {
            case KILLED -> cluster.start(node);
            case PAUSED -> cluster.signal(node, "CONT");
            case PARTITIONED, INBOUND_BLOCKED, OUTBOUND_BLOCKED, HIGH_LATENCY, PACKET_LOSS ->
                cluster.hosts().network().heal(node);
            case DISK_FULL -> {
                cluster.hosts().disk(node).freeSpace();
                cluster.kill(node); // a node detects failed writes at startup
                cluster.start(node);
            }
            case DISK_SLOW -> cluster.hosts().disk(node).unthrottle(cluster.pid(node));
            case CLOCK_SKEW -> cluster.hosts().clock(node).setOffset(Duration.ZERO);
        }
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
