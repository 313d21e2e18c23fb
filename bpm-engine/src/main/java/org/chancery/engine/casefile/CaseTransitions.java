package org.chancery.engine.casefile;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Map;
import org.chancery.engine.Actor;
import org.chancery.engine.Cases;
import org.chancery.engine.EngineException;
import org.chancery.engine.Seals;
import org.chancery.engine.gate.GateTransaction;
import org.chancery.engine.gate.Transition;
import org.operaton.bpm.engine.impl.util.ClockUtil;

/**
 * Adds case transitions that are not in the engine's history to the current transaction's record: commitments to
 * personal fields, the public status, deadlines and recorded deviations. Does nothing if the connection is not gated.
 */
public final class CaseTransitions {

    private final Connection connection;
    private final String rootId;

    /** @param rootId root process instance of the case */
    public CaseTransitions(Connection connection, String rootId) {
        this.connection = connection;
        this.rootId = rootId;
    }

    /** @param commitments commitment by field; see {@link FieldTable#put} */
    public void entered(Map<String, String> commitments) {
        if (!commitments.isEmpty()) {
            Transition entered = of("entered");
            commitments.forEach(entered::committing);
            add(entered);
        }
    }

    public void status(Cases.Status status) {
        add(of("status").with("facts", Map.of("status", status.name())));
    }

    public void deadlines(Instant promised, Instant statutory) {
        add(deadlinesOf(promised, statutory));
    }

    /** Creates a deadlines transition, for the caller to add after attaching the calculation details. */
    public Transition deadlinesOf(Instant promised, Instant statutory) {
        return of("deadlines")
                .with("facts", Map.of("promised", promised.toString(), "statutory", statutory.toString()));
    }

    /** Records a proposed reason for a deviation. */
    public void deviationProposed(Seals.Place deviation, Actor.Role role, String ground) {
        add(deviation("deviation-proposed", deviation, role, ground));
    }

    /** Records a second user's confirmation of the reason. */
    public void deviationRecorded(Seals.Place deviation, Actor.Role role, String ground, long proposal) {
        add(deviation("deviation-recorded", deviation, role, ground).with("proposal", proposal));
    }

    private Transition deviation(String type, Seals.Place deviation, Actor.Role role, String ground) {
        return of(type).with("of", deviation.leaf())
                .with("element", deviation.element().isEmpty() ? null : deviation.element())
                .with("code", deviation.code())
                .with("mark", deviation.mark())
                .with("role", role.name())
                .with("ground", ground);
    }

    /** Creates a transition for this case, which the caller completes and adds. */
    public Transition of(String type) {
        return new Transition(type, ClockUtil.getCurrentTime().toInstant()).of(rootId);
    }

    public void add(Transition transition) {
        annotate(connection, transition);
    }

    /** Adds a transition, with or without a case, to the current transaction's record. */
    public static void annotate(Connection connection, Transition transition) {
        try {
            if (connection.isWrapperFor(GateTransaction.class)) {
                connection.unwrap(GateTransaction.class).annotate(transition);
            }
        } catch (SQLException e) {
            throw new EngineException.Failed(String.valueOf(e.getMessage()), e);
        }
    }
}
