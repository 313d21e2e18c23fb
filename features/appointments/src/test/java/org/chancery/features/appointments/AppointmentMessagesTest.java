package org.chancery.features.appointments;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.features.appointments.AppointmentService.State;
import org.chancery.features.appointments.engine.AppointmentsModule;
import org.junit.jupiter.api.Test;

class AppointmentMessagesTest {

    private static final Pattern KEY = Pattern.compile("\"(visits?\\.[a-z.-]+[a-z])\"");
    private static final Pattern PARAMETER = Pattern.compile("(\\{[^}]+})");

    private final String name = new AppointmentsModule().messageBundles().getFirst();
    private final ResourceBundle english = ResourceBundle.getBundle(name, Locale.ENGLISH);
    private final ResourceBundle chinese = ResourceBundle.getBundle(name, Locale.SIMPLIFIED_CHINESE);

    @Test
    void bothLanguagesHaveTheSameKeysAndParameters() {
        assertThat(chinese.keySet())
                .isEqualTo(english.keySet())
                .allSatisfy(key -> assertThat(find(PARAMETER, chinese.getString(key)))
                        .isEqualTo(find(PARAMETER, english.getString(key))));
    }

    @Test
    void everyKeyAndStateHasAText() throws IOException {
        Set<String> keys = new TreeSet<>();
        Stream.of(State.values()).forEach(state -> keys.add("visits.state." + state));
        try (Stream<Path> sources = Files.walk(Path.of("../appointments/src/main/java"))) {
            for (Path source : sources.filter(Files::isRegularFile).toList()) {
                keys.addAll(find(KEY, Files.readString(source)));
            }
        }

        assertThat(keys).contains("visit.slot-taken", "visits.title").isSubsetOf(english.keySet());
    }

    private static Set<String> find(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).collect(Collectors.toSet());
    }
}
