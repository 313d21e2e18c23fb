package org.chancery.engine.casework;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import org.chancery.engine.Actor;
import org.chancery.engine.ControlRoom;
import org.chancery.engine.EngineException;
import org.chancery.engine.Ledgers;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.Transition;
import org.chancery.engine.identity.Acting;
import org.chancery.engine.register.RegisterTables;
import org.chancery.engine.shard.RegistryDesk;
import org.chancery.ledger.Anchor;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.SideLedgers;

/**
 * Records side ledgers in the main ledger: their creation ({@link SideLedgers#ADDED}) and, once a minute, their
 * progress ({@link Anchor}). Neither record belongs to a case.
 */
final class LedgerRecords implements Ledgers, Runnable {

    private static final Duration BETWEEN = Duration.ofMinutes(1);

    private final Transactions transactions;
    private final SideLedgers ledgers;
    private final InstantSource clock;
    private Instant last = Instant.EPOCH;

    LedgerRecords(Transactions transactions, SideLedgers ledgers, InstantSource clock) {
        this.transactions = transactions;
        this.ledgers = ledgers;
        this.clock = clock;
    }

    @Override
    public void add(Actor actor, String name) {
        boolean ownJournal = actor.equals(ControlRoom.TWIN) && name.equals(READINGS);
        if (!ownJournal && !actor.is(Actor.Role.ADMINISTRATOR)) {
            throw new EngineException.NotPermitted("ledgers.administrators-only", Map.of());
        }
        Actor.Role role = ownJournal ? Actor.Role.CITY_OPERATOR : Actor.Role.ADMINISTRATOR;
        Transition added = transition(SideLedgers.ADDED, told(name)).with("role", role.name());
        Acting.as(
                actor,
                () -> transactions.run(connection -> {
                    boolean first = new RegisterTables(connection).enter(RegistryDesk.LEDGERS, name, "added");
                    if (first) {
                        CaseTransitions.annotate(connection, added);
                    }
                    return first;
                }));
    }

    private Map<String, Object> told(String name) {
        try {
            return ledgers.told(name);
        } catch (IllegalArgumentException e) {
            throw new EngineException.NotPermitted("ledgers.name", Map.of("name", name));
        } catch (LedgerException.NoQuorum e) {
            throw new EngineException.NoQuorum(e);
        }
    }

    /** Writes one record per due anchor, so record size is independent of the number of ledgers. */
    @Override
    public void run() {
        Instant now = clock.instant();
        if (now.isBefore(last) || Duration.between(last, now).compareTo(BETWEEN) >= 0) {
            for (Anchor due : ledgers.due()) {
                transactions.run(connection -> {
                    long number = new RegisterTables(connection).next("anchors of " + due.log());
                    CaseTransitions.annotate(connection, transition(Anchor.TYPE, due.told()));
                    return number;
                });
            }
            last = now;
        }
    }

    private Transition transition(String type, Map<String, Object> members) {
        Transition told = new Transition(type, clock.instant());
        members.forEach(told::with);
        return told;
    }
}
