package org.chancery.engine.cluster;

import static org.chancery.engine.api.Actor.Role.ADMINISTRATOR;
import static org.chancery.engine.api.Permission.Check.NODE;

import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.Permission;
import org.chancery.engine.api.integrity.RowRestoration;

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
