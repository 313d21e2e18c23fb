package org.chancery.twin.state;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import org.chancery.engine.EngineException;
import org.chancery.ledger.Receipt;
import org.chancery.ledger.SideLedgers;
import org.chancery.twin.Fault;
import org.chancery.twin.Journal;
import org.chancery.twin.Mirror;
import org.chancery.twin.Order;
import org.chancery.twin.Reading;
import org.chancery.twin.State;
import org.chancery.twin.history.History.Placed;
import org.chancery.twin.journal.Batch;
import org.chancery.twin.journal.Sealed;

/**
 * @param whole true for the twin's own components; otherwise all data from and commands to personal devices are
 *     withheld
 */
record NodeMirror(Replay replay, SideLedgers sides, Seals seals, boolean whole, Predicate<String> shelves)
        implements Mirror {

    /** Withholds every device while the node is behind, since an unread entry may mark any of them personal. */
    private boolean isWithheld(String id) {
        return !whole && (replay.isBehind() || isPersonal(id));
    }

    @Override
    public boolean isPersonal(String id) {
        return replay.shown().isPersonal(id);
    }

    @Override
    public State now() {
        return new Shown(() -> replay.shown().city, this::isWithheld, seals);
    }

    @Override
    public State at(Instant moment) {
        State then = replay.ask(fold -> fold.past.at(moment, this::batch));
        return new Shown(() -> then, this::isWithheld, seals);
    }

    private Batch batch(long entry) {
        return Batch.open(replay.ledger().leaf(entry), replay.ledger().cipher()).orElseThrow();
    }

    @Override
    public Optional<Instant> since() {
        return replay.ask(fold -> fold.history.since());
    }

    @Override
    public List<Reading> readings(String device, String attribute, Instant from, Instant until, int most) {
        return placed(device, attribute, from, until, most).stream()
                .map(Placed::reading)
                .map(seals::opened)
                .distinct() // a reading may have arrived both before and after its device was marked personal
                .toList();
    }

    private List<Placed> placed(String device, String attribute, Instant from, Instant until, int most) {
        List<Placed> all = replay.ask(fold -> fold.history.readings(device, attribute, from, until, most));
        return isWithheld(device) ? List.of() : all;
    }

    @Override
    public List<Fault> faults(String device, Instant from, Instant until, int most) {
        return replay.ask(fold -> fold.history.faults(device, from, until, most, whole)).stream()
                .filter(fault -> !isWithheld(fault.device()))
                .filter(fault -> fault.facts().values().stream().noneMatch(this::isWithheld))
                .toList();
    }

    @Override
    public List<Order> orders(String caseNumber) {
        return replay.ask(fold -> fold.history.orders(caseNumber)).stream()
                .filter(order -> !isWithheld(order.device()))
                .toList();
    }

    @Override
    public SortedMap<String, String> kept(String shelf) {
        return replay.ask(fold -> fold.history.kept(permitted(shelf)));
    }

    @Override
    public Optional<String> kept(String shelf, String key) {
        return replay.ask(fold -> fold.history.kept(permitted(shelf), key));
    }

    private String permitted(String shelf) {
        if (!shelves.test(shelf)) {
            throw new IllegalArgumentException("the collection " + shelf + " is internal");
        }
        return shelf;
    }

    @Override
    public Optional<Proof> proof(String device, String attribute, Instant at) {
        Placed placed = placed(device, attribute, at, at.plusNanos(1), 1).stream()
                .findFirst()
                .orElseThrow(() -> new EngineException.NotFound("reading", device));
        Optional<Sealed.Opened> opened = seals.open(placed.reading());
        if (placed.reading().value() instanceof Sealed && opened.isEmpty()) {
            throw new EngineException.NotFound("reading", device);
        }
        return replay.ask(
                fold -> sides.receipt(Journal.LEDGER, placed.entry()).map(receipt -> proof(placed, opened, receipt)));
    }

    private Proof proof(Placed placed, Optional<Sealed.Opened> opened, Receipt ofEntry) {
        Batch batch = batch(placed.entry());
        Reading reading = placed.reading();
        String device = reading.device().substring(reading.device().lastIndexOf(':') + 1);
        String name = (device + "-" + reading.attribute()).replaceAll("[^A-Za-z0-9_-]", "_");
        return new Proof(
                placed.entry(),
                ofEntry.anchor(),
                "reading-" + name.substring(0, Math.min(name.length(), 80)) + "-"
                        + reading.at().toEpochMilli() + ".receipt",
                opened.map(it -> batch.receipt(reading, it, ofEntry)).orElseGet(() -> batch.receipt(reading, ofEntry)));
    }
}
