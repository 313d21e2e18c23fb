package org.chancery.features.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.engine.spi.disclosure.DataRequest.Channel;
import org.chancery.features.access.engine.AccessModule;
import org.junit.jupiter.api.Test;

class AccessMessagesTest {

    private static final String BUNDLE = new AccessModule().messageBundles().getFirst();
    private static final Pattern KEY = Pattern.compile(
            "(?<!@Command\\(|value = )\"((?:access|tracker|consents|requests|vault)\\.[a-z.-]+[a-z])\"");

    @Test
    void everyKeyAndEnumValueHasATextInBothLanguages() throws IOException {
        Set<String> keys = new TreeSet<>();
        Stream.of(Channel.values())
                .forEach(channel -> keys.add("tracker.channel." + channel.name().toLowerCase(Locale.ROOT)));
        Stream.of(TrackerEntry.Kind.values())
                .filter(kind -> kind != TrackerEntry.Kind.READ)
                .forEach(kind -> keys.add("tracker.kind." + kind));
        try (Stream<Path> sources = Files.walk(Path.of("../access/src/main/java"))) {
            for (Path source : sources.filter(Files::isRegularFile).toList()) {
                KEY.matcher(Files.readString(source)).results().forEach(match -> keys.add(match.group(1)));
            }
        }

        keys.removeAll(Set.of("vault.css", "vault.staff")); // a file name and a prefix

        Set<String> english = ResourceBundle.getBundle(BUNDLE, Locale.ENGLISH).keySet();
        assertThat(keys).contains("access.purpose").isSubsetOf(english);
        assertThat(ResourceBundle.getBundle(BUNDLE, Locale.SIMPLIFIED_CHINESE).keySet())
                .isEqualTo(english);
    }
}
