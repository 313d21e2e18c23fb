package org.chancery.engine.membership;

import java.sql.Connection;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.engine.Actor;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.EngineException.AlreadyDone;
import org.chancery.engine.EngineException.NotCurrent;
import org.chancery.engine.EngineException.NotFound;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.Nodes.Order;
import org.chancery.engine.Nodes.State;
import org.chancery.engine.Nodes.Step;
import org.chancery.engine.Nodes.Version;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.Transition;
import org.chancery.engine.identity.Acting;
import org.chancery.engine.register.RegisterTables;
import org.chancery.ledger.NodeOrder;
import org.chancery.ledger.Roster;
import org.chancery.ledger.Roster.Objection;
import org.chancery.ledger.Voucher;

/**
 * Stores and decides membership changes on the leader. They are recorded as {@code nodes-proposed},
 * {@code nodes-declined} and {@link Roster#ORDERED}. Records contain the affected {@code list}, the full
 * {@code changes} and, for each person, a per-change pseudonym, the attesting node and its signature.
 */
public final class NodeDesk {

    /** The maximum that a register accepts. A line with a certificate has about 500 characters. */
    private static final int LONGEST_LINE = 1_000;

    private final Transactions transactions;
    private final Clock clock;
    private final Roster roster;
    private final Upgrades upgrades;

    public NodeDesk(Transactions transactions, Clock clock, Roster roster, Upgrades upgrades) {
        this.transactions = transactions;
        this.clock = clock;
        this.roster = roster;
        this.upgrades = upgrades;
    }

    public Version version() {
        return upgrades.version();
    }

    /** Returns the membership changes, newest first. */
    public List<Order> orders() {
        return transactions.run(connection -> {
            NodeRegister register = new NodeRegister(connection);
            return register.newest().stream().map(kept -> order(register, kept)).toList();
        });
    }

    private Order order(NodeRegister register, NodeRegister.Kept kept) {
        Optional<NodeRegister.Decision> decision = register.decision(kept.number());
        State open = kept.order().list() == roster.number() ? State.PROPOSED : State.STALE;
        return new Order(
                kept.number(),
                kept.order().changes(),
                decision.map(one -> one.ordered() ? State.ORDERED : State.DECLINED)
                        .orElse(open),
                kept.step(),
                decision.map(NodeRegister.Decision::step));
    }

    /** Signs the approval of an administrator who confirms on this node after reviewing these changes. */
    public Voucher vouch(Actor actor, String number, List<String> changes) {
        requireAdministrator(actor);
        NodeRegister.Kept kept = transactions.run(connection -> kept(new NodeRegister(connection), number));
        if (!kept.order().changes().equals(changes)) {
            throw new NotPermitted("nodes.other-changes", Map.of());
        }
        return roster.confirm(kept.order(), kept.voucher(), actor.personId());
    }

    /** Signs the approval of an administrator who proposes a change on this node. */
    public Voucher vouch(Actor actor, NodeOrder order) {
        requireAdministrator(actor);
        return roster.propose(order, actor.personId());
    }

    /** @return the number of the proposal */
    public String propose(Actor actor, NodeOrder order, Voucher voucher) {
        requireAdministrator(actor);
        if (order.changes().stream().anyMatch(line -> line.length() > LONGEST_LINE)) {
            throw refusal(
                    new Objection("unreadable", Map.of("line", order.text().substring(0, LONGEST_LINE))));
        }
        refuse(roster.objection(order));
        refuse(order.upgrade().flatMap(upgrades::objection));
        return act(actor, connection -> {
            String number = new NodeRegister(connection).propose(order, step(actor, voucher.member()), voucher);
            CaseTransitions.annotate(
                    connection,
                    transition("nodes-proposed")
                            .with("list", String.valueOf(order.list()))
                            .with("changes", order.changes())
                            .with("proposed", voucher.told()));
            return number;
        });
    }

    /** Returns the number of the proposal that was made with this approval. */
    public String proposed(Voucher voucher) {
        return transactions.run(connection -> new NodeRegister(connection)
                .newest().stream()
                        .filter(kept -> kept.voucher().equals(voucher))
                        .map(NodeRegister.Kept::number)
                        .findFirst()
                        .orElseThrow(() -> new NotFound("order", voucher.member())));
    }

    /** @param node the node where the actor is signed in */
    public void decline(Actor actor, String number, String node) {
        requireAdministrator(actor);
        act(actor, connection -> {
            NodeRegister register = new NodeRegister(connection);
            NodeRegister.Kept kept = undecided(register, number);
            decide(register, kept, false, step(actor, node));
            CaseTransitions.annotate(
                    connection,
                    transition("nodes-declined")
                            .with("list", String.valueOf(kept.order().list()))
                            .with("proposed", kept.voucher().told()));
            return number;
        });
    }

    public void confirm(Actor actor, String number, Voucher voucher) {
        requireAdministrator(actor);
        act(actor, connection -> {
            NodeRegister register = new NodeRegister(connection);
            NodeRegister.Kept kept = undecided(register, number);
            if (kept.step().by().equals(actor.personId())) {
                throw refusal(new Objection("same-person", Map.of()));
            }
            refuse(roster.objection(kept.order(), kept.voucher(), voucher));
            refuse(kept.order().upgrade().flatMap(upgrades::objection)); // no row is locked yet
            decide(register, kept, true, step(actor, voucher.member()));
            Map<String, Object> told = roster.told(kept.order(), kept.voucher(), voucher);
            if (told.get("generation") instanceof String generation) {
                new RegisterTables(connection).enter("group-key", generation, "renewed"); // covered by this record
            }
            Transition ordered = transition(Roster.ORDERED);
            told.forEach(ordered::with);
            CaseTransitions.annotate(connection, ordered);
            kept.order().upgrade().ifPresent(version -> upgrades.raise(connection, version));
            return number;
        });
    }

    private static void decide(NodeRegister register, NodeRegister.Kept kept, boolean ordered, Step step) {
        if (!register.decide(kept, ordered, step)) {
            throw new NotCurrent(null); // decided concurrently
        }
    }

    private static NodeRegister.Kept kept(NodeRegister register, String number) {
        return register.order(number).orElseThrow(() -> new NotFound("order", number));
    }

    private static NodeRegister.Kept undecided(NodeRegister register, String number) {
        NodeRegister.Kept kept = kept(register, number);
        register.decision(number).ifPresent(before -> {
            throw new AlreadyDone("nodes.decided", Map.of("by", before.step().by()));
        });
        return kept;
    }

    private Step step(Actor actor, String node) {
        return new Step(actor.personId(), node, clock.instant().truncatedTo(ChronoUnit.MILLIS));
    }

    private Transition transition(String type) {
        return new Transition(type, clock.instant()).with("role", Role.ADMINISTRATOR.name());
    }

    private <T> T act(Actor actor, Function<Connection, T> act) {
        return Acting.as(actor, () -> transactions.run(act));
    }

    private static void requireAdministrator(Actor actor) {
        if (!actor.is(Role.ADMINISTRATOR)) {
            throw new NotPermitted("nodes.administrators-only", Map.of());
        }
    }

    private static void refuse(Optional<Objection> objection) {
        objection.ifPresent(against -> {
            throw refusal(against);
        });
    }

    private static NotPermitted refusal(Objection against) {
        return new NotPermitted("nodes." + against.code(), Map.copyOf(against.details()));
    }
}
