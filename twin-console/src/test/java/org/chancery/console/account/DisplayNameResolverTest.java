package org.chancery.console.account;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DisplayNameResolverTest {

    private static final String ACCOUNT = """
        [{"username": "amina", "passwordHash": "x", "personId": "p-1", "names": {"en": "Amina", "zh": "阿米娜"},
          "organisation": "public", "roles": ["APPLICANT"], "groups": []}]\
        """;

    @TempDir
    private Path directory;

    /** Applies immediately on erasure, before the name is removed from the account. */
    @Test
    void erasedPersonHasNoName() throws IOException {
        Files.writeString(directory.resolve("accounts.json"), ACCOUNT);
        Set<String> erased = new HashSet<>();
        DisplayNameResolver resolver = new DisplayNameResolver(new AccountStore(directory), erased::contains);
        assertThat(resolver.name("p-1", Locale.ENGLISH)).hasValue("Amina");
        assertThat(resolver.placeholderKey("p-2")).isEqualTo("person.unnamed");
        erased.add("p-1");
        assertThat(resolver.name("p-1", Locale.ENGLISH)).isEmpty();
        assertThat(resolver.name("p-1", Locale.CHINESE)).isEmpty();
        assertThat(resolver.placeholderKey("p-1")).isEqualTo("person.erased");
    }

    /** Edits that an operator made to the file since startup are preserved. */
    @Test
    void erasedNamesAreRemovedFromTheFile() throws IOException {
        Path file = directory.resolve("accounts.json");
        Files.writeString(file, ACCOUNT);
        AccountStore accounts = new AccountStore(directory);
        assertThat(accounts.eraseNames("p-2"::equals)).isZero();
        assertThat(file).hasContent(ACCOUNT);
        Files.writeString(
                file,
                ACCOUNT.replace(
                        "]}]",
                        "]}, "
                                + ACCOUNT.replace("amina", "bolat")
                                        .replace("p-1", "p-2")
                                        .replace("Amina", "Bolat")
                                        .substring(1)));
        assertThat(accounts.eraseNames("p-1"::equals)).isEqualTo(1);
        assertThat(Files.readString(file)).contains("amina", "p-1", "Bolat").doesNotContain("Amina", "阿米娜\"}");
        assertThat(accounts.findByPersonId("p-1").orElseThrow().names()).isEmpty();
        assertThat(new AccountStore(directory)
                        .findByUsername("bolat")
                        .orElseThrow()
                        .names())
                .hasSize(2);
        assertThat(accounts.eraseNames("p-1"::equals)).isZero();
    }
}
