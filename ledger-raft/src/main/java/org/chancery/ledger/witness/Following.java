package org.chancery.ledger.witness;

import java.net.URI;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.chancery.ledger.Judges;
import org.chancery.ledger.SideLedgers;
import org.chancery.ledger.verify.Siblings;

/** Monitors a remote log for a witness: polls and cosigns it, and checks conformance if a checker is configured. */
final class Following implements AutoCloseable {

    private static final Pattern SHARD = Pattern.compile("/ledgers/(" + SideLedgers.NAME + ")/*$");

    private final Witness witness;
    private final Comparisons comparisons;
    private final Web web;
    private final URI address;
    private final Optional<Judges> judges;
    private final Clock clock;
    private final RemoteLog log;
    private final LogFollower follower;
    private final List<PeerComparison> peers;
    private Optional<String> origin = Optional.empty();
    private Optional<SecondOpinion> opinion = Optional.empty();

    /**
     * @param address the log's URL prefix
     * @param peers other witnesses of the log to compare checkpoints with
     */
    Following(Witness witness, Web web, URI address, List<URI> peers, Optional<Judges> judges, Clock clock) {
        this.witness = witness;
        this.web = web;
        this.address = address;
        this.judges = judges;
        this.clock = clock;
        this.log = new RemoteLog(web, address);
        this.follower = new LogFollower(log, witness);
        this.comparisons = shard(address).map(witness::comparisons).orElseGet(witness::comparisons);
        comparisons.expect(peers, clock.instant());
        this.peers = peers.stream()
                .map(peer -> new PeerComparison(witness, web, peer))
                .toList();
    }

    /** Returns the shard served at this URL; empty for a main log. */
    static Optional<String> shard(URI address) {
        return SHARD.matcher(address.getPath())
                .results()
                .map(found -> found.group(1))
                .findFirst();
    }

    /** Polls the log once, and checks everything cosigned so far regardless of the result. */
    LogFollower.Look look() {
        LogFollower.Look look = follower.look();
        switch (look) {
            case LogFollower.Look.Cosigned one when isMisplaced(one.origin()) -> look = misplaced(one.origin());
            case LogFollower.Look.NothingNew one when isMisplaced(one.origin()) -> look = misplaced(one.origin());
            case LogFollower.Look.Cosigned one -> follows(one.origin());
            case LogFollower.Look.NothingNew one -> follows(one.origin());
            default -> {}
        }
        origin.ifPresent(known -> opinion.ifPresent(judge -> judge.catchUp(known)));
        return look;
    }

    /** A group's logs share their keys, so serving one in place of another would leave that one unmonitored. */
    private boolean isMisplaced(String shown) {
        String name = Siblings.name(shown);
        return shard(address)
                .map(own -> !own.equals(name))
                .orElseGet(() -> witness.comparedShards().contains(name));
    }

    private LogFollower.Look misplaced(String shown) {
        return new LogFollower.Look.Unreadable(address + " serves another log, " + shown);
    }

    /** Compares the peers' cosigned checkpoints with this witness's, once the log has been seen. */
    List<Comparisons.Standing> compare() {
        return origin.stream()
                .flatMap(known -> peers.stream().map(peer -> peer.compare(known, log)))
                .map(found -> comparisons.note(found, clock.instant()))
                .toList();
    }

    private void follows(String shown) {
        if (origin.isEmpty()) {
            origin = Optional.of(shown);
            opinion = judges.map(known -> new SecondOpinion(witness, shown, web, address, known, clock));
        }
    }

    /** Waits until everything cosigned has been checked, or checking has failed. */
    void awaitOpinion() throws InterruptedException {
        if (origin.isPresent() && opinion.isPresent()) {
            opinion.get().catchUpNow(origin.get());
        }
    }

    Optional<SecondOpinion> opinion() {
        return opinion;
    }

    @Override
    public void close() {
        opinion.ifPresent(SecondOpinion::close);
    }
}
