package org.chancery.console.security;

import java.time.Clock;
import java.time.Duration;
import java.util.Set;
import org.chancery.console.account.AccountSecret;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.AccountService;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.account.UserAccount.ApiToken;
import org.chancery.engine.api.account.UserAccount.TokenScope;

/** Creates API tokens. Only their hashes leave this node. */
public record ApiTokenIssuer(AccountService accounts, Clock clock) {

    /**
     * Returns the new token, which cannot be retrieved later.
     *
     * @throws EngineException see {@link AccountService#addToken}
     */
    public String issue(Actor actor, UserAccount owner, String name, Set<TokenScope> scopes, int days) {
        AccountSecret secret = AccountSecret.generate(owner.username());
        accounts.addToken(
                actor,
                owner.personId(),
                new ApiToken(name, secret.hash(), scopes, clock.instant().plus(Duration.ofDays(days))));
        return secret.text();
    }
}
