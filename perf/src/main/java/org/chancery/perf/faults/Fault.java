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
import org.chancery.perf.hosts.TestDisk;
import org.chancery.perf.hosts.TestNetwork.Deaf;

/** A fault injected into one node while the others keep running. */
enum Fault {
    KILLED(Sort.PROCESS),
    /** Paused for longer than an election, so another node leads when it resumes. */
    STOPPED(Sort.PROCESS),
    CUT_OFF(Sort.NETWORK),
    HEARING_NOTHING(Sort.NETWORK),
    UNHEARD(Sort.NETWORK),
    FAR_AWAY(Sort.NETWORK),
    LOSING_PACKETS(Sort.NETWORK),
    DISK_FULL(Sort.DISK),
    DISK_SLOW(Sort.DISK),
    CLOCK_WRONG(Sort.CLOCK);

    private static final int MOST_MILLIS_AWAY = 150;
    private static final int MOST_PERCENT_LOST = 40;
    private static final int MOST_WRITES_A_SECOND = 40;
    private static final int MOST_SECONDS_WRONG = 2 * 3_600;

    /** The largest clock offset, in either direction. */
    static final Duration MOST_WRONG = Duration.ofSeconds(MOST_SECONDS_WRONG);

    private final Sort sort;

    /** The part of a node that fails. All except process faults need a separate host per node. */
    private enum Sort {
        PROCESS,
        NETWORK,
        DISK,
        CLOCK
    }

    Fault(Sort sort) {
        this.sort = sort;
    }

    /**
     * Returns the supported faults in random order.
     *
     * @param onHosts whether each node has its own host
     */
    static List<Fault> possible(boolean onHosts, Random random) {
        List<Fault> faults = new ArrayList<>(Arrays.stream(values())
                .filter(fault -> fault.isPossible(onHosts))
                .toList());
        Collections.shuffle(faults, random);
        return faults;
    }

    /** Returns the faults that cannot be injected on this machine. */
    static List<Fault> leftOut(boolean onHosts) {
        return Arrays.stream(values())
                .filter(fault -> !fault.isPossible(onHosts))
                .toList();
    }

    private boolean isPossible(boolean onHosts) {
        return sort == Sort.PROCESS || onHosts && (this != DISK_SLOW || TestDisk.canBeSlow());
    }

    /**
     * Returns the first fault of each category, plus both process faults, since a paused process keeps its state and a
     * killed one does not.
     */
    static List<Fault> oneOfEach(List<Fault> faults) {
        Set<Sort> seen = EnumSet.noneOf(Sort.class);
        return faults.stream()
                .filter(fault -> fault.sort == Sort.PROCESS || seen.add(fault.sort))
                .toList();
    }

    /** @param random determines the severity */
    void strike(VictimCluster cluster, int node, Random random) throws IOException, InterruptedException {
        switch (this) {
            case KILLED -> cluster.kill(node);
            case STOPPED -> cluster.signal(node, "STOP");
            case CUT_OFF -> cluster.hosts().network().cut(node, Deaf.BOTH_WAYS);
            case HEARING_NOTHING -> cluster.hosts().network().cut(node, Deaf.HEARS_NOTHING);
            case UNHEARD -> cluster.hosts().network().cut(node, Deaf.UNHEARD);
            case FAR_AWAY -> cluster.hosts().network().delay(node, 1 + random.nextInt(MOST_MILLIS_AWAY));
            case LOSING_PACKETS -> cluster.hosts().network().lose(node, 1 + random.nextInt(MOST_PERCENT_LOST));
            case DISK_FULL -> cluster.hosts().disk(node).fill();
            case DISK_SLOW ->
                cluster.hosts().disk(node).slowDown(cluster.pid(node), 1 + random.nextInt(MOST_WRITES_A_SECOND));
            case CLOCK_WRONG ->
                cluster.hosts()
                        .clock(node)
                        .set(Duration.ofSeconds(random.nextInt(2 * MOST_SECONDS_WRONG) - MOST_SECONDS_WRONG));
        }
    }

    /** Ends the fault and performs the operator's recovery steps. */
    void end(VictimCluster cluster, int node) throws IOException, InterruptedException {
        switch (this) {
            case KILLED -> cluster.start(node);
            case STOPPED -> cluster.signal(node, "CONT");
            case CUT_OFF, HEARING_NOTHING, UNHEARD, FAR_AWAY, LOSING_PACKETS ->
                cluster.hosts().network().heal(node);
            case DISK_FULL -> {
                cluster.hosts().disk(node).makeRoom();
                cluster.kill(node); // a node detects failed writes at startup (OPERATING.md)
                cluster.start(node);
            }
            case DISK_SLOW -> cluster.hosts().disk(node).speedUp(cluster.pid(node));
            case CLOCK_WRONG -> cluster.hosts().clock(node).set(Duration.ZERO);
        }
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
