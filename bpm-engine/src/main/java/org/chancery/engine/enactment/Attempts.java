package org.chancery.engine.enactment;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.chancery.engine.Actor;
import org.chancery.engine.Enactments.Attempt;
import org.chancery.engine.Enactments.Way;
import org.chancery.engine.EngineException;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.RecordId;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.casefile.Sql;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.Transition;
import org.chancery.engine.identity.ActId;
import org.chancery.engine.register.RegisterTables;
import org.chancery.engine.shard.Beforehand;
import org.chancery.ledger.Ledger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records denied attempts to change the active models. Rate-limited so that they cannot fill the ledger. */
public final class Attempts {

    private static final Logger LOG = LoggerFactory.getLogger(Attempts.class);

    private static final Duration SPAN = Duration.ofHours(1);
    private static final int MOST_IN_SPAN = 100;

    /** Lower limit for citizens, who can create many accounts and must not crowd out attempts by staff. */
    private static final int MOST_BEFORE_CITIZENS = 20;

    private static final int LISTED = 100;
    private static final String HELD_BACK = "chancery.shipped-held-back";

    /** Only authorisation errors count as attempts; invalid files do not. */
    private static final Set<String> FOR_THE_PERSON = Set.of(
            "workbench.analysts-only", "model.deploy-not-permitted", "enactment.same-person", OnlyEnacted.REFUSAL);

    private final Transactions transactions;
    private final Ledger ledger;
    private final InstantSource clock;

    Attempts(Transactions transactions, Ledger ledger, InstantSource clock) {
        this.transactions = transactions;
        this.ledger = ledger;
        this.clock = clock;
    }

    /**
     * Wraps a service so that its denials are recorded.
     *
     * @param ways entry point by name of each monitored method, whose first parameter must be the actor
     */
    public <T> T watching(Class<T> face, T own, Map<String, Way> ways) {
        return face.cast(Proxy.newProxyInstance(face.getClassLoader(), new Class<?>[] {face}, (proxy, method, args) -> {
            try {
                return method.invoke(own, args);
            } catch (InvocationTargetException e) {
                if (ways.containsKey(method.getName())
                        && e.getCause() instanceof NotPermitted refusal
                        && FOR_THE_PERSON.contains(refusal.code())) {
                    recordAside((Actor) args[0], ways.get(method.getName()));
                }
                throw e.getCause();
            }
        }));
    }

    /** Uses a new record id; under the rejected command's id, that command would count as executed. */
    private void recordAside(Actor actor, Way way) {
        try {
            Beforehand.run(() -> record(actor, way));
        } catch (EngineException unrecorded) {
            LOG.warn("A denied attempt ({}) could not be recorded: {}", way, unrecorded.toString());
        }
    }

    synchronized void record(Actor actor, Way way) {
        Act.of(transactions, ledger, clock, actor, act -> {
            List<Attempt> lately =
                    ask(act.connection(), "where AT_ > ?", act.now().minus(SPAN));
            boolean citizen = actor.roles().stream().allMatch(Actor.Role.APPLICANT::equals);
            boolean told =
                    lately.stream().anyMatch(one -> one.way() == way && one.by().equals(Optional.of(actor.personId())));
            if (!told && lately.size() < (citizen ? MOST_BEFORE_CITIZENS : MOST_IN_SPAN)) {
                CaseTransitions.annotate(
                        act.connection(), insert(act.connection(), act.record(), actor.personId(), way));
            }
        });
    }

    /**
     * Records a skipped bundle, once per content.
     *
     * @param files the hash of its files
     */
    void heldBack(String service, String files) {
        UUID record = UUID.randomUUID();
        ActId.under(
                record,
                () -> transactions.run(connection -> {
                    if (new RegisterTables(connection).enter(HELD_BACK, files, service)) {
                        Transition told = insert(connection, RecordId.text(record), "", Way.FILE);
                        CaseTransitions.annotate(
                                connection, told.with("service", service).with("files", files));
                    }
                    return record;
                }));
    }

    private Transition insert(Connection connection, String record, String by, Way way) {
        Instant now = clock.instant();
        Sql.change(
                connection,
                "insert into CH_REFUSED_DEPLOYMENT (RECORD_, BY_, WAY_, AT_) values (?, ?, ?, ?)",
                record,
                by,
                way,
                now);
        return new Transition("deployment-refused", now).with("way", way.name());
    }

    List<Attempt> newest(Actor actor) {
        if (!actor.is(Actor.Role.AUDITOR) && !actor.is(Actor.Role.ADMINISTRATOR)) {
            throw new NotPermitted("audit.auditors-only", Map.of());
        }
        return transactions.run(connection -> ask(connection, "order by AT_ desc, RECORD_ limit " + LISTED));
    }

    private List<Attempt> ask(Connection connection, String rest, Object... values) {
        return Sql.ask(
                connection,
                "select * from CH_REFUSED_DEPLOYMENT " + rest,
                row -> new Attempt(
                        Optional.of(row.getString("BY_")).filter(by -> !by.isEmpty()),
                        Way.valueOf(row.getString("WAY_")),
                        Instant.ofEpochMilli(row.getLong("AT_")),
                        Act.leaf(ledger, row.getString("RECORD_"))),
                values);
    }
}
