package org.chancery.console.account;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.api.account.UserAccount;
import org.junit.jupiter.api.Test;

class DisplayNameResolverTest {

    @Test
    void erasedPersonHasNoName() {
        UserAccount amina = InMemoryAccountStore.clerk("1", "hash")
                .with(UserAccount.Profile.unverified(Map.of("en", "Amina", "zh", "阿米娜")));
        Set<String> erased = new HashSet<>();
        DisplayNameResolver resolver = new DisplayNameResolver(new InMemoryAccountStore(amina), erased::contains);
        assertThat(resolver.name("p-1", Locale.ENGLISH)).hasValue("Amina");
        assertThat(resolver.placeholderKey("p-2")).isEqualTo("person.unnamed");
        erased.add("p-1");
        assertThat(resolver.name("p-1", Locale.ENGLISH)).isEmpty();
        assertThat(resolver.name("p-1", Locale.CHINESE)).isEmpty();
        assertThat(resolver.placeholderKey("p-1")).isEqualTo("person.erased");
    }
}
