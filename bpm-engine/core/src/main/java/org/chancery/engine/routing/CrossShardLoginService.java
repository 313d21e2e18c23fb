package org.chancery.engine.routing;

import java.util.List;
import java.util.Optional;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.account.LoginService;

/**
 * Routes logins to the main shard, which encrypts them with its keys. A person with cases only in other shards is
 * erased there, so their login data in the main shard is hidden from then on.
 */
public interface CrossShardLoginService extends LoginService, CoreCrossShardService {

    @Override
    default List<NodeEntry> entries(Actor actor, Optional<String> person, boolean failuresOnly, int first, int count) {
        List<NodeEntry> found = main().entries(actor, person, failuresOnly, first, count);
        List<String> erased = found.stream()
                .map(login -> login.entry().person())
                .distinct()
                .filter(one -> !one.isEmpty() && shards().applicants().isErased(one))
                .toList();
        return found.stream()
                .map(login -> erased.contains(login.entry().person()) ? withoutNetwork(login) : login)
                .toList();
    }

    private static NodeEntry withoutNetwork(NodeEntry login) {
        Entry entry = login.entry();
        return new NodeEntry(
                login.node(),
                new Entry(
                        entry.at(), entry.method(), entry.outcome(), entry.person(), "", entry.login(), entry.times()));
    }

    @Override
    default Optional<String> findFederatedAccount(String person) {
        return main().findFederatedAccount(person)
                .filter(account -> !shards().applicants().isErased(person));
    }

    @Override
    default void addPasskey(Actor actor, String id, String name, String credential) {
        shards().applicants().requireNotErased(actor.personId());
        main().addPasskey(actor, id, name, credential);
    }

    private LoginService main() {
        return shards().main().logins();
    }
}
