package org.chancery.engine.mandate;

import java.sql.Connection;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.account.AccountService;
import org.chancery.engine.api.account.IdentityBindingService;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.node.EngineServices;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.persistence.PartyRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.shard.LocalShard;

/**
 * Closes the earlier cases of a verified account from its recovery until its identity is proved again, because a thief
 * may have recovered it. An open case that needs no verified identity stays accessible, so that someone who has only
 * forgotten their password misses no deadline. Thread-safe.
 */
public record RecoveredAccountPolicy(LocalShard shard, DeploymentResourceCache files) {

    void requireAccess(Connection connection, Actor user, CaseEntity file) {
        if (file.endedAt().isEmpty()
                && !files.process(file.definitionId()).assurance().needsIdentity()) {
            return;
        }
        EngineServices main = shard.main().services();
        main.service(AccountService.class)
                .findByPersonId(user.personId())
                .map(UserAccount::profile)
                .filter(profile -> profile.wasLowered()
                        && new PartyRepository(connection)
                                .findParticipants(file)
                                .contains(user.personId())
                        && !main.service(IdentityBindingService.class)
                                .hasSameUserSince(user.personId(), file.startedAt()))
                .ifPresent(UserAccount.Profile::requireNotLowered);
    }
}
