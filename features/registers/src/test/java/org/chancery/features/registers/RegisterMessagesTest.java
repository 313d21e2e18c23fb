package org.chancery.features.registers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.MessageBundles;
import org.chancery.engine.api.EngineException;
import org.chancery.features.registers.engine.RegistersModule;
import org.junit.jupiter.api.Test;

class RegisterMessagesTest {

    private static final Pattern KEY = Pattern.compile(
            "(?<!@Command\\()\"((?:registers?|load|declaration|migration|entry-task)\\.[a-z.-]+[a-z])\"");
    private static final Pattern PARAMETER = Pattern.compile("\\{[^}]+}");

    private final List<String> bundles = new RegistersModule().messageBundles();

    @Test
    void bothLanguagesHaveTheSameKeysAndParameters() {
        for (String name : bundles) {
            ResourceBundle english = ResourceBundle.getBundle(name, Locale.ENGLISH);
            ResourceBundle chinese = ResourceBundle.getBundle(name, Locale.SIMPLIFIED_CHINESE);
            assertThat(chinese.keySet()).isEqualTo(english.keySet()).allSatisfy(key -> {
                assertThat(find(PARAMETER, 0, chinese.getString(key)))
                        .isEqualTo(find(PARAMETER, 0, english.getString(key)));
                assertThat(english.getString(key) + chinese.getString(key)).doesNotContain("'");
            });
        }
    }

    @Test
    void everyKeyAndEnumValueHasAText() throws IOException {
        Set<String> keys = new TreeSet<>();
        Stream.of(RegisterService.Change.values()).forEach(change -> keys.add("registers.change." + change));
        Stream.of(RegisterLoadService.State.values()).forEach(state -> keys.add("registers.state." + state));
        try (Stream<Path> sources = Files.walk(Path.of("../registers"))) {
            for (Path source : sources.filter(file -> file.toString().matches(".*src.main.java.*\\.java"))
                    .toList()) {
                keys.addAll(find(KEY, 1, Files.readString(source)));
            }
        }
        keys.removeAll(Set.of("registers.css", "registers.js")); // file names
        assertThat(keys).contains("load.same-person", "registers.title").isSubsetOf(keysOf(bundles));
    }

    @Test
    void refusedEntryIsNotHeadedAsAMissingPermission() {
        ErrorMessages errors = new ErrorMessages(new MessageBundles(MessageBundles.installed()), null, null);

        assertThat(Stream.of("register.absent", "register.taken", "register.held", "register.custodian-only")
                        .map(code -> errors.title(new EngineException.NotPermitted(code, Map.of()), Locale.ENGLISH)))
                .containsExactly(
                        "Not in the register", "Already in the register", "The entry is in use", "You may not do this");
    }

    @Test
    void noKeyIsAlsoInAnotherBundle() {
        for (String name : bundles) {
            List<String> others = MessageBundles.installed().stream()
                    .filter(other -> !other.equals(name))
                    .toList();
            assertThat(keysOf(List.of(name))).doesNotContainAnyElementsOf(keysOf(others));
        }
    }

    private static Set<String> keysOf(List<String> names) {
        return names.stream()
                .flatMap(name -> ResourceBundle.getBundle(name, Locale.ENGLISH).keySet().stream())
                .collect(Collectors.toSet());
    }

    private static Set<String> find(Pattern pattern, int group, String text) {
        return pattern.matcher(text).results().map(match -> match.group(group)).collect(Collectors.toSet());
    }
}
