package org.chancery.engine.routing;

import java.util.List;
import java.util.Optional;
import org.chancery.engine.Actor;
import org.chancery.engine.LoginService;

/**
 * Routes logins to the main shard, which encrypts them with its keys. A person with cases only in other shards is
 * erased there, so their login data in the main shard is hidden from then on.
 */
public record RoutingLoginService(DefaultShardRegistry shards, CrossShardApplicantLookup applicants)
        implements LoginService {

    @Override
    public void record(Report report) {
        main().record(report);
    }

    @Override
    public List<NodeEntry> entries(Actor actor, Optional<String> person, boolean failuresOnly, int first, int count) {
        List<NodeEntry> found = main().entries(actor, person, failuresOnly, first, count);
        List<String> erased = found.stream()
                .map(login -> login.entry().person())
                .distinct()
                .filter(one -> !one.isEmpty() && applicants.isErased(one))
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
    public boolean hasEnded(String login) {
        return main().hasEnded(login);
    }

    @Override
    public Optional<String> findFederatedAccount(String person) {
        return main().findFederatedAccount(person).filter(account -> !applicants.isErased(person));
    }

    @Override
    public void addPasskey(Actor actor, String id, String name, String credential) {
        applicants.requireNotErased(actor.personId());
        main().addPasskey(actor, id, name, credential);
    }

    @Override
    public void removePasskey(Actor actor, String id) {
        main().removePasskey(actor, id);
    }

    @Override
    public List<Passkey> passkeys(Actor actor) {
        return main().passkeys(actor);
    }

    @Override
    public Optional<Passkey> findPasskey(String id) {
        return main().findPasskey(id);
    }

    private LoginService main() {
        return shards.main().backOffice().logins();
    }
}
