package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that every engine error code has a message in both languages. */
class EngineMessagesTest {

    private static final Pattern CODE = Pattern.compile(
            "\"((?:consortium|data|operation|field|model|form|task|case|person|rest|audit|integrity|nodes|shards|document|release|erasure|households|notification|scenario|bpmn|unrunnable|advice|table)\\.[a-z-]+[a-z])\"");
    private static final Pattern KIND = Pattern.compile("super\\(\"([a-z-]+)\"");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{[a-zA-Z]+}");

    @Test
    void bothLanguagesHaveEveryCodeAndTheSamePlaceholders() throws IOException {
        Properties english = bundle("en");
        Properties chinese = bundle("zh_CN");
        assertThat(chinese.keySet()).isEqualTo(english.keySet());
        assertThat(english.keySet().stream().map(Object::toString)).containsAll(codes());
        for (String code : english.stringPropertyNames()) {
            assertThat(placeholders(chinese.getProperty(code)))
                    .as(code)
                    .isEqualTo(placeholders(english.getProperty(code)));
        }
    }

    /** A duplicate key would silently override the earlier line. */
    @Test
    void noCodeHasTwoTexts() throws IOException {
        for (String language : Set.of("en", "zh_CN")) {
            Path file = Path.of("../api/src/main/resources/org/chancery/engine/messages_" + language + ".properties");
            assertThat(Files.readAllLines(file))
                    .filteredOn(line -> line.matches("[\\w.-]+=.*"))
                    .map(line -> line.substring(0, line.indexOf('=')))
                    .doesNotHaveDuplicates();
        }
    }

    private static Set<String> codes() throws IOException {
        Set<String> codes = new TreeSet<>(Set.of(
                "service-task-failed",
                "record-too-large",
                "model.missing-form",
                "model.missing-decision",
                "model.missing-process"));
        try (Stream<Path> sources = Files.walk(Path.of(".."))) {
            for (Path source : sources.filter(file -> file.toString().matches("(?!.*testkit).*src.main.java.*\\.java"))
                    .toList()) {
                String text = Files.readString(source).replaceAll("@Command\\(.*", ""); // names, not error codes
                Matcher code = CODE.matcher(text);
                while (code.find()) {
                    if (!code.group(1).matches("case\\.(engine|history)")) { // names of Operaton's scripts
                        codes.add(code.group(1));
                    }
                }
                Matcher kind = KIND.matcher(source.endsWith("EngineException.java") ? text : "");
                while (kind.find()) {
                    codes.add(kind.group(1));
                }
            }
        }
        assertThat(codes).hasSizeGreaterThan(60);
        return codes;
    }

    private static Set<String> placeholders(String text) {
        Set<String> placeholders = new TreeSet<>();
        Matcher placeholder = PLACEHOLDER.matcher(text);
        while (placeholder.find()) {
            placeholders.add(placeholder.group());
        }
        return placeholders;
    }

    private static Properties bundle(String language) throws IOException {
        Properties properties = new Properties();
        try (Reader in = new InputStreamReader(
                EngineMessagesTest.class.getResourceAsStream("messages_" + language + ".properties"),
                StandardCharsets.UTF_8)) {
            properties.load(in);
        }
        return properties;
    }
}
