package org.chancery.engine.enactment;

import java.sql.Connection;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.chancery.engine.Actor;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.Drafts;
import org.chancery.engine.Enactments.Enactment;
import org.chancery.engine.Enactments.State;
import org.chancery.engine.RecordId;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.draft.DraftTable;
import org.chancery.engine.gate.Transition;
import org.chancery.engine.identity.ActId;
import org.chancery.engine.identity.Acting;
import org.chancery.ledger.Committed;
import org.chancery.ledger.Ledger;

/**
 * A transaction on behalf of a user, whose record id is known in advance.
 *
 * @param record that id
 */
record Act(Connection connection, Ledger ledger, Actor actor, Instant now, String record) {

    /** @return the record's id */
    static String of(Transactions transactions, Ledger ledger, InstantSource clock, Actor actor, Consumer<Act> act) {
        UUID record = ActId.next().orElseGet(UUID::randomUUID);
        String id = RecordId.text(record);
        return ActId.under(
                record,
                () -> Acting.as(
                        actor,
                        () -> transactions.run(connection -> {
                            Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
                            act.accept(new Act(connection, ledger, actor, now, id));
                            return id;
                        })));
    }

    static Role role(Actor actor) {
        return actor.is(Role.ADMINISTRATOR) ? Role.ADMINISTRATOR : Role.ANALYST;
    }

    static Optional<Long> leaf(Ledger ledger, String record) {
        return ledger.find(RecordId.parse(record)).map(Committed::index);
    }

    EnactmentTable table() {
        return new EnactmentTable(connection, ledger);
    }

    /**
     * Moves a release to a state and records the transition.
     *
     * @param more additional members of the transition
     */
    void step(String enactment, String service, State state, String reason, Map<String, ?> more) {
        table().step(enactment, state, actor, now, reason, record);
        Transition told = new Transition(type(state), now)
                .with("enactment", enactment)
                .with("service", service)
                .with("role", role(actor).name())
                .with("reason", reason.isEmpty() ? null : reason);
        more.forEach(told::with);
        CaseTransitions.annotate(connection, told);
    }

    void step(Enactment enactment, State state, String reason) {
        step(enactment.id(), enactment.service(), state, reason, Map.of());
    }

    void setDraft(Enactment enactment, Drafts.State state) {
        new DraftTable(connection).setState(enactment.draft(), state, now);
    }

    /** Returns the transition type for a state, e.g. {@code enactment-in-force}. */
    static String type(State state) {
        return "enactment-" + state.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
