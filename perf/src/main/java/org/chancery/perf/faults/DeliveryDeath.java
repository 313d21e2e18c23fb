package org.chancery.perf.faults;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.chancery.engine.gate.GateSteps.Step;
import org.chancery.ledger.Entry;

/**
 * A point in a delivery at which a process crashes. The executing node is not known in advance, so the trigger is a
 * file in the cluster's directory: the node that deletes it crashes.
 *
 * @param transition the transition in the record being committed
 */
record DeliveryDeath(String transition, Step step) {

    static final List<DeliveryDeath> ALL = Stream.of(Delivery.SENT, Delivery.RECEIVED, Delivery.DELIVERED)
            .flatMap(transition ->
                    Stream.of(Step.BEFORE_PROPOSE, Step.AFTER_QUORUM).map(step -> new DeliveryDeath(transition, step)))
            .toList();

    void order(Path folder) throws IOException {
        Files.write(ordered(folder), new byte[0]);
    }

    /** Halts the JVM at this point, like {@code kill -9}: no shutdown hooks, no flushing. */
    void strike(Path folder, Step reached, Entry record) {
        try {
            if (reached == step && isToldBy(record) && Files.deleteIfExists(ordered(folder))) {
                Files.write(left(folder), record.publicPart());
                Runtime.getRuntime().halt(FaultVictim.KILLED);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean isToldBy(Entry record) {
        return new String(record.publicPart(), StandardCharsets.UTF_8).contains("\"type\":\"" + transition + "\"");
    }

    /** Returns the public part of the record that the node was committing when it crashed. */
    String lastRecord(Path folder) throws IOException {
        return Files.readString(left(folder));
    }

    private Path ordered(Path folder) {
        return folder.resolve(transition + "." + step + ".order");
    }

    private Path left(Path folder) {
        return folder.resolve(transition + "." + step + ".json");
    }

    @Override
    public String toString() {
        return transition + " " + step;
    }
}
