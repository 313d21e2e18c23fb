package org.chancery.engine.routing;

import java.util.List;
import java.util.Optional;
import org.chancery.engine.Actor;
import org.chancery.engine.Logins;

/**
 * Routes logins to the main shard, which encrypts them with its keys. A person with cases only in other shards is
 * erased there, so their login data in the main shard is hidden from then on.
 */
public record RoutedLogins(RunningShards shards, Applicants applicants) implements Logins {

    @Override
    public void note(Report report) {
        main().note(report);
    }

    @Override
    public List<Seen> entries(Actor actor, Optional<String> person, boolean failuresOnly, int first, int count) {
        List<Seen> found = main().entries(actor, person, failuresOnly, first, count);
        List<String> erased = found.stream()
                .map(seen -> seen.entry().person())
                .distinct()
                .filter(one -> !one.isEmpty() && applicants.isErased(one))
                .toList();
        return found.stream()
                .map(seen -> erased.contains(seen.entry().person()) ? fromNowhere(seen) : seen)
                .toList();
    }

    private static Seen fromNowhere(Seen seen) {
        Entry was = seen.entry();
        return new Seen(
                seen.node(), new Entry(was.at(), was.way(), was.outcome(), was.person(), "", was.login(), was.times()));
    }

    @Override
    public boolean hasEnded(String login) {
        return main().hasEnded(login);
    }

    @Override
    public Optional<String> guest(String person) {
        return main().guest(person).filter(account -> !applicants.isErased(person));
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
    public Optional<Passkey> passkey(String id) {
        return main().passkey(id);
    }

    private Logins main() {
        return shards.main().workplace().logins();
    }
}
