package org.chancery.engine.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.audit.StructuredMessage.Kind;
import org.chancery.audit.StructuredMessage.Term;
import org.chancery.audit.StructuredMessage.Text;
import org.chancery.engine.spi.conformance.CheckerFinding;
import org.chancery.testkit.GeneratedPage;
import org.junit.jupiter.api.Test;

/** Tests that every finding has a message in both languages, with the same placeholders. */
class CheckerFindingFormatterTest {

    private static final Path SOURCES = Path.of("../conformance/src/main/java/org/chancery/engine/conformance");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{[a-zA-Z:]+}");

    private static Properties bundle(String language) throws IOException {
        Properties bundle = new Properties();
        try (Reader reader = new InputStreamReader(
                org.chancery.audit.FindingMessages.class.getResourceAsStream(
                        "/org/chancery/ledger/findings_" + language + ".properties"),
                StandardCharsets.UTF_8)) {
            bundle.load(reader);
        }
        return bundle;
    }

    private static Set<String> placeholders(String text) {
        Set<String> placeholders = new TreeSet<>();
        PLACEHOLDER.matcher(text).results().forEach(placeholder -> placeholders.add(placeholder.group()));
        return placeholders;
    }

    @Test
    void bothLanguagesSayTheSameThings() throws IOException {
        Properties english = bundle("en");
        Properties chinese = bundle("zh_CN");
        assertThat(chinese.keySet()).isEqualTo(english.keySet());
        english.stringPropertyNames()
                .forEach(key -> assertThat(placeholders(chinese.getProperty(key)))
                        .as(key)
                        .isEqualTo(placeholders(english.getProperty(key))));
    }

    /** The findings of features are in the same bundle, because the offline verifiers show them. */
    private static Stream<Path> featureCheckerSources() throws IOException {
        try (Stream<Path> features = Files.list(GeneratedPage.repositoryRoot().resolve("features"))) {
            return features
                    .flatMap(feature -> Stream.of(feature, feature.resolve("engine"))
                            .map(module -> module.resolve(
                                    "src/main/java/org/chancery/features/" + feature.getFileName() + "/conformance")))
                    .filter(Files::isDirectory)
                    .flatMap(directory -> Stream.of(directory.toFile().listFiles(File::isFile)))
                    .map(File::toPath)
                    .toList()
                    .stream();
        }
    }

    /** Every bundle key is a code in the sources, and every finding title has a matching message. */
    @Test
    void everyCodeIsUsed() throws IOException {
        StringBuilder sources = new StringBuilder();
        try (Stream<Path> files = Stream.concat(Files.list(SOURCES), featureCheckerSources())) {
            for (Path file : files.toList()) {
                sources.append(Files.readString(file));
            }
        }
        Set<String> keys = bundle("en").stringPropertyNames();
        assertThat(keys).allMatch(key -> sources.indexOf('"' + key.replaceFirst("^what\\.", "") + '"') >= 0);
        assertThat(keys.stream().filter(key -> key.startsWith("what.")).map(key -> key.substring("what.".length())))
                .as("what another sentence can be about has a sentence of its own")
                .isNotEmpty()
                .allMatch(keys::contains);
    }

    @Test
    void aFindingIsOneSentence() {
        CheckerFinding finding = new CheckerFinding(
                CheckerFinding.Kind.DEVIATION,
                "case",
                7,
                0,
                "decided",
                "wrong-flow",
                Map.of("taken", "f-grant", "expected", "f-refuse"));
        assertThat(new CheckerFindingFormatter(Locale.ENGLISH).format(finding))
                .isEqualTo("From decided the case took f-grant; the facts lead to f-refuse.");
        assertThat(new CheckerFindingFormatter(Locale.SIMPLIFIED_CHINESE).format(finding))
                .isEqualTo("办件从decided走了f-grant，而事实指向f-refuse。");
    }

    /** Text signed by earlier versions must be reproduced exactly. */
    @Test
    void signedTextKeepsRawIds() {
        CheckerFinding finding = new CheckerFinding(
                CheckerFinding.Kind.DEVIATION,
                "case",
                7,
                0,
                "register",
                "other-department",
                Map.of("organisation", "tax", "groups", "amr, amr-lead"));
        assertThat(new CheckerFindingFormatter(Locale.ENGLISH).format(finding))
                .isEqualTo("register was completed for tax; it belongs to amr, amr-lead.");
    }

    @Test
    void eachTermSaysWhatItNames() {
        CheckerFinding finding = new CheckerFinding(
                CheckerFinding.Kind.DEVIATION,
                "case",
                7,
                0,
                "register",
                "other-holder",
                Map.of("holder", "k1", "holderOrg", "amr", "actor", "k2", "actorOrg", "tax"));
        assertThat(new CheckerFindingFormatter(Locale.ENGLISH)
                        .toMessage(finding)
                        .parts())
                .containsExactly(
                        new Term(Kind.ELEMENT, "register", ""),
                        new Text(" was completed by "),
                        new Term(Kind.PERSON, "k2", "tax"),
                        new Text(", although it was assigned to "),
                        new Term(Kind.PERSON, "k1", "amr"),
                        new Text("."));
    }

    /** Terms are typed, but the signed line is the same as before the types were introduced. */
    @Test
    void recordingsNameOfficersAndWhatTheyRecorded() {
        CheckerFinding finding = new CheckerFinding(
                CheckerFinding.Kind.RECORDED,
                "case",
                9,
                0,
                "register",
                "deviation-recorded",
                Map.of(
                        "of",
                        "7",
                        "what",
                        "skipped",
                        "proposer",
                        "audit AUDITOR",
                        "confirmer",
                        "amr ADMINISTRATOR",
                        "ground",
                        "The office had moved."));
        CheckerFindingFormatter formatter = new CheckerFindingFormatter(Locale.ENGLISH);
        assertThat(formatter.format(finding))
                .isEqualTo("The deviation of entry 7 at register (skipped) is recorded: audit AUDITOR gave the reason,"
                        + " amr ADMINISTRATOR confirmed it. Reason: The office had moved.");
        assertThat(formatter.toMessage(finding).parts())
                .contains(
                        new Term(Kind.FINDING, "skipped", ""),
                        new Term(Kind.OFFICER, "audit AUDITOR", ""),
                        new Term(Kind.OFFICER, "amr ADMINISTRATOR", ""));
        org.chancery.audit.FindingMessages chinese = new org.chancery.audit.FindingMessages(Locale.SIMPLIFIED_CHINESE);
        assertThat(chinese.title("skipped")).contains("跳过步骤");
        assertThat(chinese.title("no-such-code")).isEmpty();
        assertThat(chinese.of("what.skipped", "", Map.of())).as("no finding").isEmpty();
    }

    /** A value that looks like a placeholder is not expanded. */
    @Test
    void noValueIsReadAsPartOfTheSentence() {
        CheckerFinding finding = new CheckerFinding(
                CheckerFinding.Kind.DEVIATION,
                "case",
                7,
                0,
                "{told}",
                "fact-changed",
                Map.of("fact", "{used}", "told", "1"));
        assertThat(new CheckerFindingFormatter(Locale.ENGLISH).format(finding))
                .isEqualTo("{told} used {used} = {used}, although it was recorded as 1.");
    }
}
