package org.chancery.engine.membership;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.chancery.engine.EngineException;
import org.chancery.engine.Nodes;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.Transition;
import org.chancery.engine.gate.VersionInForce;
import org.chancery.engine.image.SchemaVersions;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Members;
import org.chancery.ledger.Roster;
import org.chancery.ledger.Roster.Objection;

/**
 * Activates newer schema versions (ADR 0030). In a cluster, this needs the approval of two administrators, and every
 * node must confirm that it supports the version. A standalone node upgrades automatically, and additional shards
 * follow the main shard.
 */
public final class Upgrades implements Runnable {

    private static final String TOPIC = "schema";
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final SchemaVersions KNOWN = SchemaVersions.SHIPPED;

    private final Transactions transactions;
    private final Clock clock;
    private final Optional<Members> members;
    private final IntSupplier due;
    private Optional<Runnable> waiting = Optional.empty();

    /** @param main supplies the main shard's active version; empty for the main shard itself */
    public Upgrades(
            Transactions transactions, Clock clock, Optional<Members> members, Supplier<Optional<Integer>> main) {
        this.transactions = transactions;
        this.clock = clock;
        this.members = members;
        this.due = () -> main.get().orElse(members.isEmpty() ? KNOWN.newest() : SchemaVersions.FIRST);
        members.ifPresent(Upgrades::answer);
    }

    /** Answers other nodes' version queries. Log-only nodes do so too, because they may get a database later. */
    public static void answer(Members others) {
        others.answer(TOPIC, question -> hash(ByteBuffer.wrap(question).getInt()));
    }

    private static byte[] hash(int version) {
        return version > KNOWN.newest() ? new byte[0] : KNOWN.hash(version).getBytes(StandardCharsets.US_ASCII);
    }

    public Nodes.Version version() {
        return new Nodes.Version(transactions.run(VersionInForce::of), KNOWN.newest());
    }

    /** Runs the action once the latest version is active: immediately or in a later background run. */
    public synchronized void whenNewest(Runnable act) {
        waiting = Optional.of(act);
        run();
    }

    /** Performs any automatic upgrade, then runs the action that was waiting for it. */
    @Override
    public synchronized void run() {
        int version = due.getAsInt();
        if (version > SchemaVersions.FIRST) {
            transactions.run(connection -> {
                raise(connection, version);
                return version;
            });
        }
        if (waiting.isPresent() && version().inForce() == KNOWN.newest()) {
            try {
                waiting.get().run();
            } catch (EngineException.ModelRefused forGood) {
                waiting = Optional.empty();
                throw forGood;
            }
            waiting = Optional.empty();
        }
    }

    /** Returns the reason why this upgrade cannot be approved now. An unreachable node counts as outdated. */
    Optional<Objection> objection(int version) {
        int inForce = version().inForce();
        if (version <= inForce) {
            return Optional.of(new Objection("in-force", Map.of("version", String.valueOf(inForce))));
        }
        Members all = members.orElseThrow();
        List<String> behind = version > KNOWN.newest()
                ? List.of(all.self())
                : all.roster().nodes().stream()
                        .map(Roster.Node::id)
                        .filter(node -> !node.equals(all.self()) && !has(all, node, version))
                        .toList();
        return behind.isEmpty()
                ? Optional.empty()
                : Optional.of(new Objection(
                        "behind", Map.of("version", String.valueOf(version), "nodes", String.join(", ", behind))));
    }

    private static boolean has(Members all, String node, int version) {
        try {
            byte[] question = ByteBuffer.allocate(Integer.BYTES).putInt(version).array();
            return Arrays.equals(hash(version), all.ask(node, TOPIC, question, PATIENCE));
        } catch (LedgerException silent) {
            return false;
        }
    }

    /** Activates the version, if needed, making the current transaction a record of kind {@code schema}. */
    void raise(Connection connection, int version) {
        VersionInForce.raise(connection, version).ifPresent(told -> {
            Transition changed = new Transition(VersionInForce.CHANGED, clock.instant());
            told.forEach(changed::with);
            CaseTransitions.annotate(connection, changed);
        });
    }
}
