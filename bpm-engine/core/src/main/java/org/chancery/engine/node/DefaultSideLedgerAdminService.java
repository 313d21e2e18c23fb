package org.chancery.engine.node;

import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.node.SideLedgerAdminService;
import org.chancery.engine.keyvalue.KeyValueRepository;
import org.chancery.engine.shard.DefaultShardCoordinator;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.SideLedgerAnchor;
import org.chancery.ledger.SideLedgerService;

/**
 * Records side ledgers in the main ledger: their creation ({@link SideLedgerService#ADDED}) and, once a minute, their
 * progress ({@link SideLedgerAnchor}). Neither record belongs to a case.
 */
final class DefaultSideLedgerAdminService implements SideLedgerAdminService, Runnable {

    private static final Duration ANCHOR_INTERVAL = Duration.ofMinutes(1);

    private final TransactionRunner transactions;
    private final SideLedgerService ledgers;
    private final InstantSource clock;
    private Instant lastAnchoredAt = Instant.EPOCH;

    DefaultSideLedgerAdminService(TransactionRunner transactions, SideLedgerService ledgers, InstantSource clock) {
        this.transactions = transactions;
        this.ledgers = ledgers;
        this.clock = clock;
    }

    @Override
    public void add(Actor actor, String name) {
        boolean ownJournal = actor.equals(Actor.TWIN) && name.equals(READINGS);
        if (!ownJournal && !actor.hasRole(Actor.Role.ADMINISTRATOR)) {
            throw new EngineException.NotPermitted("ledgers.administrators-only", Map.of());
        }
        Actor.Role role = ownJournal ? Actor.Role.CITY_OPERATOR : Actor.Role.ADMINISTRATOR;
        BusinessTransition added =
                transition(SideLedgerService.ADDED, describe(name)).with("role", role.name());
        transactions.runAs(actor, connection -> recordOnce(connection, name, added));
    }

    @Override
    public void ensure(String name) {
        BusinessTransition added = transition(SideLedgerService.ADDED, describe(name));
        transactions.run(connection -> recordOnce(connection, name, added));
    }

    private static boolean recordOnce(Connection connection, String name, BusinessTransition added) {
        if (EngineTransaction.of(connection).memberScope().isShared()) {
            throw new EngineException.NotPermitted("consortium.side-ledger", Map.of());
        }
        boolean inserted =
                new KeyValueRepository(connection).putIfAbsent(DefaultShardCoordinator.LEDGERS, name, "added");
        if (inserted) {
            CaseEventRecorder.annotate(connection, added);
        }
        return inserted;
    }

    private Map<String, Object> describe(String name) {
        try {
            return ledgers.addLedgerFields(name);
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
        if (now.isBefore(lastAnchoredAt)
                || Duration.between(lastAnchoredAt, now).compareTo(ANCHOR_INTERVAL) >= 0) {
            for (SideLedgerAnchor due : ledgers.pendingAnchors()) {
                transactions.run(connection -> {
                    long number = new KeyValueRepository(connection).next("anchors of " + due.log());
                    CaseEventRecorder.annotate(connection, transition(SideLedgerAnchor.TYPE, due.toFields()));
                    return number;
                });
            }
            lastAnchoredAt = now;
        }
    }

    private BusinessTransition transition(String type, Map<String, Object> members) {
        BusinessTransition transition = new BusinessTransition(type, clock.instant()).publish();
        members.forEach(transition::with);
        return transition;
    }
}
