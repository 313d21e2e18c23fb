package org.chancery.engine.operation;

import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.Cases;
import org.chancery.engine.EngineException.AlreadyDone;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.Operations.Act;
import org.chancery.engine.Seals;
import org.chancery.engine.Seals.Remark;

/**
 * Records the deviations caused by one migration, case by case through {@link Seals}. The usual rules apply, and
 * witnesses see the same records as if two people had handled each case. Other findings stay open. The recorded reason
 * is the name of the operation's reason.
 */
public record Deviations(Seals seals, Cases cases) {

    /** The conformance checker's finding code. */
    private static final String MIGRATED = "migrated";

    /** Fails early for reasons that would reject every item. */
    static void requireSecondPerson(Connection connection, Order order, String migration) {
        BatchTable table = new BatchTable(connection);
        String person = order.actor().personId();
        List<Order> given = table.about(migration, Act.PROPOSE).stream()
                .map(BatchTable.Kept::order)
                .filter(one -> one.ground() == order.ground())
                .toList();
        List<Order> others = given.stream()
                .filter(one -> !one.actor().personId().equals(person))
                .toList();
        if (others.isEmpty()) {
            throw new NotPermitted(given.isEmpty() ? "operation.no-ground" : "deviation.same-person", Map.of());
        }
        if (order.role() != Role.AUDITOR && others.stream().noneMatch(one -> one.role() == Role.AUDITOR)) {
            throw new NotPermitted("deviation.no-auditor", Map.of());
        }
        if (table.byId(migration).orElseThrow().batch().by().equals(person)) {
            throw new NotPermitted("deviation.own-act", Map.of());
        }
    }

    void propose(Order order, String migration, String number) {
        for (Remark open : open(order, migration, number)) {
            seals.propose(order.actor(), number, open.place(), order.ground().name());
        }
    }

    void confirm(Order order, String migration, String number) {
        for (Remark open : open(order, migration, number)) {
            Seals.Proposal given = open.proposals().stream()
                    .filter(one -> one.ground().equals(order.ground().name()))
                    .findFirst()
                    .orElseThrow(() -> new NotPermitted("operation.no-ground", Map.of()));
            seals.confirm(order.actor(), number, open.place(), given.leaf());
        }
    }

    /** Returns one deviation per process of the case that the batch migrated; never empty. */
    private List<Remark> open(Order order, String migration, String number) {
        Set<Long> leaves = cases.trail(order.actor(), number).stream()
                .filter(step -> step.transition().equals(Migration.TOLD))
                .filter(step -> migration.equals(step.details().get("batch")))
                .map(Cases.Step::leaf)
                .collect(Collectors.toSet());
        List<Remark> found = seals.of(order.actor(), number).remarks().stream()
                .filter(remark -> remark.place().code().equals(MIGRATED))
                .filter(remark -> leaves.contains(remark.place().leaf()))
                .toList();
        if (found.isEmpty()) {
            throw new NotPermitted("operation.not-found-yet", Map.of());
        }
        List<Remark> open =
                found.stream().filter(remark -> remark.recorded().isEmpty()).toList();
        if (open.isEmpty()) {
            throw new AlreadyDone("deviation.recorded", Map.of());
        }
        return open;
    }
}
