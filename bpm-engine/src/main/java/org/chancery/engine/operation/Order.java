package org.chancery.engine.operation;

import java.sql.Connection;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.chancery.engine.Actor;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.Operations.Act;
import org.chancery.engine.Operations.Ground;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.Transition;
import org.chancery.engine.gate.VersionInForce;
import org.chancery.engine.identity.Acting;

/**
 * The actor, role and reason of an administrative operation.
 *
 * @param batch the batch that the operation belongs to, if any
 */
record Order(Actor actor, Role role, Ground ground, Optional<String> batch, Optional<Mandate> mandate) {

    /** The release whose {@link TransitionalRule} is being applied, with the ids of its proposer and approver. */
    record Mandate(String enactment, String proposer, String approver) {}

    static Order of(Actor actor, Ground ground) {
        return new Order(actor, role(actor), ground, Optional.empty(), Optional.empty());
    }

    /** Creates the context for a batch with this action. */
    static Order of(Actor actor, Ground ground, Act act) {
        return new Order(actor, role(actor, act), ground, Optional.empty(), Optional.empty());
    }

    /**
     * @throws NotPermitted unless the actor may start such a batch; for deviations, the auditor role takes precedence
     */
    static Role role(Actor actor, Act act) {
        return act.records()
                ? Stream.of(Role.AUDITOR, Role.ADMINISTRATOR)
                        .filter(actor::is)
                        .findFirst()
                        .orElseThrow(() -> new NotPermitted("deviation.not-authorised", Map.of()))
                : role(actor);
    }

    /** @throws NotPermitted unless the actor is an administrator or process operator */
    static Role role(Actor actor) {
        return Stream.of(Role.ADMINISTRATOR, Role.PROCESS_OPERATOR)
                .filter(actor::is)
                .findFirst()
                .orElseThrow(() -> new NotPermitted("operation.role", Map.of()));
    }

    /** Runs one transaction as this actor, retrying it after a concurrency conflict. */
    void carryOut(Transactions transactions, Consumer<Connection> act) {
        Acting.as(
                actor,
                () -> transactions.runInTurn(connection -> {
                    act.accept(connection);
                    return this;
                }));
    }

    /** Adds the transition, with role and reason, to the current transaction's record. */
    void tell(Connection connection, Transition act) {
        mandate.ifPresent(by -> act.with("enactment", by.enactment())
                .naming("proposer", by.proposer())
                .naming("approver", by.approver()));
        CaseTransitions.annotate(
                connection,
                act.with("role", role.name()).with("ground", ground.name()).with("batch", batch.orElse(null)));
    }
}
