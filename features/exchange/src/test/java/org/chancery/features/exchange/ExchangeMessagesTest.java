package org.chancery.features.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.features.exchange.engine.ExchangeModule;
import org.junit.jupiter.api.Test;

class ExchangeMessagesTest {

    private static final String BUNDLE = new ExchangeModule().messageBundles().getFirst();
    private static final Pattern KEY = Pattern.compile(
            "(?<!@Command\\(|value = )\"((?:exchange|connector|offer|endpoints?|catalogue|peers)\\.[a-z.-]+[a-z])\"");

    @Test
    void everyKeyAndEnumValueHasATextInBothLanguages() throws IOException {
        Set<String> keys = new TreeSet<>();
        Stream.of(Endpoint.Authentication.values()).forEach(method -> keys.add("endpoints.authentication." + method));
        Stream.of(ExchangeAuditService.Problem.values()).forEach(problem -> keys.add("peers.problem." + problem));
        EnumSet.range(Exchange.State.ABSENT, Exchange.State.DENIED)
                .forEach(error -> keys.add("connector." + error.code()));
        try (Stream<Path> sources = Files.walk(Path.of("../exchange/src/main/java"))) {
            for (Path source : sources.filter(Files::isRegularFile).toList()) {
                KEY.matcher(Files.readString(source)).results().forEach(match -> keys.add(match.group(1)));
            }
        }

        Set<String> english = ResourceBundle.getBundle(BUNDLE, Locale.ENGLISH).keySet();
        assertThat(keys).contains("offer.receipt").isSubsetOf(english);
        assertThat(ResourceBundle.getBundle(BUNDLE, Locale.SIMPLIFIED_CHINESE).keySet())
                .isEqualTo(english);
    }
}
