package org.chancery.features.attestations;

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
import org.chancery.features.attestations.dossier.DossierVerifier;
import org.chancery.features.attestations.engine.AttestationsModule;
import org.chancery.features.attestations.token.Refusal;
import org.junit.jupiter.api.Test;

class AttestationMessagesTest {

    private static final String BUNDLE =
            new AttestationsModule().messageBundles().getFirst();
    private static final Pattern KEY = Pattern.compile(
            "(?<!@Command\\(|value = )[\"']((?:attestation|credential|presentation|endorsement|endorsing|seal|signature|signing|present|wallet|checker|dossier|report)\\.(?!js|css|html)[a-z.-]+[a-z])[\"']");

    @Test
    void everyKeyAndEnumValueHasATextInBothLanguages() throws IOException {
        Set<String> keys = new TreeSet<>();
        Stream.of(Refusal.values())
                .forEach(refusal -> keys.add(refusal.exception().code()));
        Stream.of(DossierVerifier.Problem.values()).forEach(problem -> keys.add("dossier.problem." + problem));
        try (Stream<Path> sources = Stream.concat(
                Files.walk(Path.of("../attestations/src/main/java")),
                Files.list(Path.of("../attestations/src/main/page")))) {
            for (Path source : sources.filter(Files::isRegularFile).toList()) {
                KEY.matcher(Files.readString(source)).results().forEach(match -> keys.add(match.group(1)));
            }
        }

        Set<String> english = ResourceBundle.getBundle(BUNDLE, Locale.ENGLISH).keySet();
        assertThat(keys).contains("signing.sign", "wallet.show").isSubsetOf(english);
        assertThat(ResourceBundle.getBundle(BUNDLE, Locale.SIMPLIFIED_CHINESE).keySet())
                .isEqualTo(english);
    }
}
