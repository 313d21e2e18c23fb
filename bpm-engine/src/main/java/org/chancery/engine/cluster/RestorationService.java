package org.chancery.engine.cluster;

import static org.chancery.engine.Actor.Role.ADMINISTRATOR;
import static org.chancery.engine.Permission.Check.NODE;

import org.chancery.engine.Actor;
import org.chancery.engine.Command;
import org.chancery.engine.EngineException;
import org.chancery.engine.Permission;
import org.chancery.engine.RowRestoration;

/** Records in the ledger that rows in a node's database are restored. Idempotent. */
public interface RestorationService {

    /**
     * Records a restoration requested by an administrator.
     *
     * @throws EngineException.NotPermitted for other users; nothing is recorded
     */
    @Permission(roles = ADMINISTRATOR, denial = "integrity.administrators-only")
    @Command("restorations.record-by-administrator")
    void recordByAdministrator(Actor administrator, RowRestoration restoration);

    /** Records a restoration that the node's operator ran from the command line, without signing in. */
    @Permission(NODE)
    @Command("restorations.record-by-operator")
    void recordByOperator(RowRestoration restoration);
}
