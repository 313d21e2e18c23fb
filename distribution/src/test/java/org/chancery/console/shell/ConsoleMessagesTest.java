package org.chancery.console.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.docs.MainSources;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.erasure.ErasureService;
import org.chancery.engine.api.module.EngineModule;
import org.chancery.engine.api.module.EngineModules;
import org.chancery.engine.api.node.ClusterNodeService;
import org.chancery.engine.api.node.EngineAvailability;
import org.chancery.engine.api.notification.NotificationService;
import org.chancery.engine.conformance.KnownEventTypes;
import org.chancery.ledger.LedgerStatus;
import org.junit.jupiter.api.Test;

/** Covers the console and the installed features. */
class ConsoleMessagesTest {

    private static final Pattern ERROR = Pattern.compile(
            "(?:NotPermitted|AlreadyDone|InvalidInput|Problem|requireRole)(?:\\.\\w+)?\\(\\s*(?:\"\\w*\",\\s*)?\"([a-z]+\\.[a-z-]+[a-z])\"");

    private static final Pattern KEY = Pattern.compile(
            "(?:\\bt|getTranslation|\\bitem|NavigationItem|new Link|link|button|muted)\\(\\s*(?:nav, )?\"([a-z][A-Za-z.-]+[a-z])\"");
    private static final Pattern PARAMETER = Pattern.compile("\\{[^}]+}");

    @Test
    void bothLanguagesHaveTheSameKeysAndParameters() throws IOException {
        Properties english = bundle("en");
        Properties chinese = bundle("zh_CN");
        assertThat(chinese.keySet()).isEqualTo(english.keySet());
        for (String key : english.stringPropertyNames()) {
            assertThat(parameters(chinese.getProperty(key))).as(key).isEqualTo(parameters(english.getProperty(key)));
        }
    }

    @Test
    void everyKeyThatTheCodeNamesExists() throws IOException {
        MessageBundles texts = new MessageBundles(
                Stream.concat(MessageBundles.installed().stream(), Stream.of("org.chancery.demo.office.messages"))
                        .toList());
        Set<String> keys = new TreeSet<>();
        for (Path file : MainSources.files("java", ".java")) {
            if (MainSources.relativePath(file).matches("(twin-console|features|demo)/.*")) {
                String source = expandTableKeys(Files.readString(file));
                KEY.matcher(source).results().forEach(key -> keys.add(key.group(1)));
                String prefix = MainSources.relativePath(file).contains("/console/api/") ? "api." : "";
                ERROR.matcher(source)
                        .results()
                        .map(error -> error.group(1))
                        .filter(code ->
                                texts.find(prefix + code, Locale.ENGLISH).isEmpty())
                        .forEach(keys::add);
            }
        }

        assertThat(keys)
                .isNotEmpty()
                .filteredOn(key -> texts.find(key, Locale.ENGLISH).isEmpty())
                .isEmpty();
    }

    @Test
    void everyCaseEventOfAModuleHasATextInTheCaseHistory() {
        MessageBundles texts = new MessageBundles(MessageBundles.installed());

        assertThat(EngineModules.collect(EngineModule::caseEventTypes))
                .isNotEmpty()
                .filteredOn(
                        type -> texts.find("transition." + type, Locale.ENGLISH).isEmpty())
                .isEmpty();
    }

    @Test
    void everyApiEnumValueHasAText() throws IOException {
        Properties texts = bundle("en");
        Stream.of(
                        keys("status.", CaseService.Status.values()),
                        keys("role.", Actor.Role.values()),
                        keys("notification.", NotificationService.Kind.values()),
                        keys("delivery.", NotificationService.DeliveryStatus.values()),
                        keys("availability.", EngineAvailability.values()),
                        keys("erasure.ground.", ErasureService.LegalBasis.values()),
                        keys("erasure.state.", ErasureService.State.values()),
                        keys("erasure.despite.", new Enum<?>[] {
                            ErasureService.HoldKind.OPEN_CASE, ErasureService.HoldKind.RETENTION
                        }), // a legal hold has no override
                        keys("legal-hold.reason.", ErasureService.HoldReason.values()),
                        keys("erasure.hold.", ErasureService.HoldKind.values()),
                        keys("peer.", LedgerStatus.Role.values()),
                        keys("nodes.state.", ClusterNodeService.State.values()))
                .flatMap(List::stream)
                .forEach(key -> assertThat(texts.containsKey(key)).as(key).isTrue());
    }

    /** The ledger explorer omits taken flows. */
    @Test
    void everyEventTypeHasAName() throws IOException {
        Properties texts = bundle("en");
        assertThat(KnownEventTypes.ALL)
                .filteredOn(type -> !texts.containsKey("act." + type))
                .containsExactly("taken");
    }

    /** MessageFormat would drop a straight apostrophe from a text with parameters. */
    @Test
    void noTextHasAStraightApostrophe() throws IOException {
        for (String language : List.of("en", "zh_CN")) {
            bundle(language)
                    .forEach((key, text) ->
                            assertThat((String) text).as((String) key).doesNotContain("'"));
        }
    }

    private static List<String> keys(String prefix, Object[] values) {
        return Stream.of(values).map(value -> prefix + value).toList();
    }

    /** Rewrites each argument of {@link DataTable#translated} as a call that {@link #KEY} matches. */
    private static String expandTableKeys(String source) {
        return Pattern.compile("DataTable\\.translated\\(([^)]*)\\)")
                .matcher(source)
                .replaceAll(call -> call.group(1).replaceAll("\"[^\"]*\"", " t($0)"));
    }

    private static Set<String> parameters(String text) {
        Set<String> found = new TreeSet<>();
        Matcher parameters = PARAMETER.matcher(text);
        while (parameters.find()) {
            found.add(parameters.group());
        }
        return found;
    }

    private static Properties bundle(String language) throws IOException {
        Properties texts = new Properties();
        for (Path file : MainSources.files("resources", "messages_" + language + ".properties")) {
            if (MainSources.relativePath(file).matches("(features|demo|twin-console/twin)/.*|.*/console/.*")) {
                texts.load(new StringReader(Files.readString(file)));
            }
        }
        return texts;
    }
}
