package org.chancery.console.account;

import java.util.List;
import java.util.Optional;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.UserAccount;

/**
 * Looks up accounts for the console. Results include disabled accounts. Methods throw {@link EngineException} if accounts
 * cannot be read at present. Thread-safe.
 */
public interface AccountStore {

    Optional<UserAccount> findByUsername(String username);

    /** Returns the account that its user has linked to this identity provider subject. */
    Optional<UserAccount> findBySubject(String subject);

    Optional<UserAccount> findLocal(String personId);

    /** Finds a local account, or a federated one as of its last login. For display: it may be a few seconds old. */
    Optional<UserAccount> findByPersonId(String personId);

    /** See {@link IdentityBindingService#recordProviderIdentity}. */
    void recordProviderIdentity(Actor user, UserAccount.Profile claimed);

    /** See {@link IdentityBindingService#linkProvider}. */
    void linkProvider(String personId, String subject, String pseudonym);

    /** Returns the enabled accounts of staff and workers. */
    List<UserAccount> staff();

    /** Returns whether the account is this organisation's. On a shared ledger, no other signs in on this node. */
    default boolean signsInHere(UserAccount account) {
        return true;
    }
}
