package org.chancery.console.access;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.chancery.engine.ControlRoom;

/**
 * Names to show for the pseudonyms that the engine and the ledger hold. An account outlives the erasure of its person,
 * until the operator removes it; its name is shown to nobody from then on.
 */
public final class People {

    private final Accounts accounts;
    private final Predicate<String> erased;

    /** @param erased whether the key of the person with this id was destroyed */
    public People(Accounts accounts, Predicate<String> erased) {
        this.accounts = accounts;
        this.erased = erased;
    }

    /** The person's name, if this installation knows them and they were not erased. */
    public Optional<String> name(String personId, Locale locale) {
        return accounts.byPerson(personId)
                .filter(account -> !erased.test(personId))
                .flatMap(account -> name(account, locale));
    }

    /** Key of the text that stands where there is no name. */
    public String unnamed(String personId) {
        if (personId.equals(ControlRoom.TWIN.personId())) {
            return "person.twin";
        }
        return erased.test(personId) ? "person.erased" : "person.unnamed";
    }

    /** The candidate groups that have somebody with an account. */
    public Set<String> departments() {
        return accounts.all().stream()
                .flatMap(account -> account.groups().stream())
                .collect(Collectors.toUnmodifiableSet());
    }

    public static Optional<String> name(Account account, Locale locale) {
        String name = account.names().get(locale.getLanguage());
        return Optional.ofNullable(name)
                .or(() -> account.names().values().stream().findFirst());
    }
}
