package org.chancery.engine.api.node;

import static org.chancery.engine.api.Actor.Role.ADMINISTRATOR;
import static org.chancery.engine.api.Actor.Role.CITY_OPERATOR;
import static org.chancery.engine.api.Permission.Check.NODE;
import static org.chancery.engine.api.Permission.Check.OBJECT;

import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.Permission;

/**
 * Adds side ledgers for high-volume data such as readings. Each addition is a ledger record. Side ledgers are read and
 * written through {@link org.chancery.ledger.SideLedgerService}.
 */
public interface SideLedgerAdminService {

    /** The city twin's journal. It is the only side ledger that {@link Actor#TWIN} may add itself. */
    String READINGS = "readings";

    /**
     * Adds a side ledger, which all nodes start within a second or two. Does nothing if it already exists.
     *
     * @param name see {@link org.chancery.ledger.SideLedgerService#NAME_PATTERN}
     * @throws EngineException.NotPermitted if the actor is not an administrator or the name is invalid; nothing is
     *     recorded
     * @throws EngineException.NoQuorum if no majority of nodes could start it now
     */
    @Permission(
            value = OBJECT,
            roles = {ADMINISTRATOR, CITY_OPERATOR},
            denial = "ledgers.administrators-only")
    @Command(value = "ledgers.add", executor = Command.Executor.LEADER)
    void add(Actor actor, String name);

    /** Like {@link #add}, for a module that needs a side ledger of its own. The record names no actor. */
    @Permission(NODE)
    @Command(value = "ledgers.ensure", executor = Command.Executor.LEADER)
    void ensure(String name);
}
