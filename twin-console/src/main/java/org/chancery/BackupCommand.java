package org.chancery;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.chancery.console.shell.Texts;
import org.chancery.ledger.Backup;
import org.chancery.ledger.Quorum;
import org.chancery.ledger.QuorumConfig;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Backs up and restores a node. {@code ./chancery backup} incrementally copies a running or stopped node to a
 * directory; {@code ./chancery restore} recreates it in a new data directory and reports what is missing. Exits with 0
 * on success, or 1 if nothing was changed.
 */
public final class BackupCommand {

    private static final int DONE = 0;
    private static final int NOT_DONE = 1;

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss VV");

    private final Texts texts = new Texts(List.of("org.chancery.backup"));
    private final Locale locale;
    private final PrintStream out;
    private final PrintStream err;
    private final Map<String, String> environment;

    BackupCommand(Locale locale, PrintStream out, PrintStream err, Map<String, String> environment) {
        this.locale = locale;
        this.out = out;
        this.err = err;
        this.environment = environment;
    }

    /**
     * @param arguments {@code backup} or {@code restore}, the backup directory, the data directory and the subject key
     *     file (may be empty); for a restore, also a file with a newer checkpoint (may be empty) and either
     *     {@code alone} or an empty string
     */
    public static void main(String[] arguments) {
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        PrintStream err = new PrintStream(System.err, true, StandardCharsets.UTF_8);
        System.exit(new BackupCommand(Locale.getDefault(), out, err, System.getenv()).run(List.of(arguments)));
    }

    int run(List<String> arguments) {
        Path backup = Path.of(arguments.get(1));
        String data = arguments.get(2);
        Optional<Path> personKeys = file(arguments.get(3));
        try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Settings.class)
                .web(WebApplicationType.NONE)
                .run("--chancery.data=" + data)) {
            ChanceryProperties properties = context.getBean(ChanceryProperties.class);
            if (arguments.getFirst().equals("backup")) {
                tell(make(backup, properties, personKeys), properties, personKeys);
            } else {
                Backup.Wish wish =
                        new Backup.Wish(arguments.get(5).equals("alone"), personKeys, file(arguments.get(4)));
                QuorumConfig config = NodeParts.quorumConfig(properties.data(), properties);
                tell(Backup.restore(backup, config, wish), properties);
            }
            return DONE;
        } catch (IOException | RuntimeException failure) {
            err.println("chancery: " + StartFailure.line(failure).orElseGet(failure::toString));
            return NOT_DONE;
        }
    }

    private static Optional<Path> file(String argument) {
        return Optional.of(argument).filter(text -> !text.isEmpty()).map(Path::of);
    }

    /** Loads only the configuration properties, without the UI. */
    @EnableConfigurationProperties(ChanceryProperties.class)
    static class Settings {}

    /** A backup needs running voters, so the voters of a stopped node are started temporarily. */
    private Backup.Made make(Path backup, ChanceryProperties properties, Optional<Path> personKeys) throws IOException {
        QuorumConfig config = NodeParts.quorumConfig(properties.data(), properties);
        if (!Files.isDirectory(properties.data()) || !Quorum.hasBegun(config)) {
            throw new IOException(say("no-ledger", properties.data()));
        }
        try (DataFolder folder = DataFolder.take(properties.data());
                Quorum quorum = NodeParts.start(folder, properties)) {
            return Backup.make(config, backup, personKeys, settings());
        } catch (DataFolder.InUse running) {
            return Backup.make(config, backup, personKeys, settings());
        }
    }

    /** Returns the environment settings without secrets. Secret files appear only as paths. */
    private String settings() {
        return environment.entrySet().stream()
                .filter(entry ->
                        entry.getKey().startsWith("CHANCERY_") || entry.getKey().equals("SPRING_PROFILES_ACTIVE"))
                .filter(entry ->
                        !entry.getKey().endsWith("PASSWORD") && !entry.getKey().equals("CHANCERY_DATA"))
                .sorted(Map.Entry.comparingByKey())
                .map(entry -> entry.getKey() + "=" + entry.getValue() + "\n")
                .collect(Collectors.joining());
    }

    private void tell(Backup.Made made, ChanceryProperties properties, Optional<Path> personKeys) {
        out.println(say(
                "made",
                made.checkpoint().head().size(),
                made.fresh(),
                time(made.checkpoint().signedAt(), properties.zone()),
                made.checkpoint().head().root().base64()));
        if (made.leftOut() > 0) {
            out.println(say("made.left-out", made.leftOut()));
        }
        out.println(personKeys.map(file -> say("made.person-keys", file)).orElseGet(() -> say("made.no-person-keys")));
        if (made.doubtfulKeys()) {
            out.println(say("made.doubtful-keys"));
        }
    }

    private void tell(Backup.Restored restored, ChanceryProperties properties) {
        String as = time(restored.checkpoint().signedAt(), properties.zone());
        out.println(say(
                "restored",
                properties.data(),
                restored.checkpoint().head().size(),
                as,
                restored.checkpoint().head().root().base64()));
        if (restored.ofCluster()) {
            out.println(say("restored.cluster", restored.voter()));
            return;
        }
        restored.lost()
                .ifPresentOrElse(
                        lost -> out.println(say(lost == 0 ? "lost.none" : "lost", lost, as)),
                        () -> out.println(say("lost.unknown", as)));
        out.println(say(restored.personKeys() ? "restored.person-keys" : "restored.no-person-keys"));
        out.println(say("restored.witnesses"));
        out.println(say("restored.start", properties.data(), Backup.SETTINGS));
    }

    private static String time(Instant instant, ZoneId zone) {
        return TIME.format(instant.atZone(zone));
    }

    private String say(String key, Object... values) {
        return texts.getTranslation(key, locale, values);
    }
}
