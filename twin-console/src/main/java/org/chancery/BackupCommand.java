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
import org.chancery.console.shell.MessageBundles;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.ledger.raft.backup.LedgerBackup;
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

    private static final int EXIT_OK = 0;
    private static final int EXIT_FAILED = 1;

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss VV");

    private final MessageBundles texts = new MessageBundles(List.of("org.chancery.backup"));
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
        Optional<Path> subjectKeys = optionalPath(arguments.get(3));
        try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Settings.class)
                .web(WebApplicationType.NONE)
                .run("--chancery.data=" + data)) {
            ChanceryProperties properties = context.getBean(ChanceryProperties.class);
            if (arguments.getFirst().equals("backup")) {
                printResult(createBackup(backup, properties, subjectKeys), properties, subjectKeys);
            } else {
                LedgerBackup.RestoreOptions options = new LedgerBackup.RestoreOptions(
                        arguments.get(5).equals("alone"), subjectKeys, optionalPath(arguments.get(4)));
                LedgerNodeConfig config = NodeConfiguration.ledgerNodeConfig(properties.data(), properties);
                printResult(LedgerBackup.restore(backup, config, options), properties);
            }
            return EXIT_OK;
        } catch (IOException | RuntimeException failure) {
            err.println("chancery: " + StartupDiagnostics.describe(failure).orElseGet(failure::toString));
            return EXIT_FAILED;
        }
    }

    private static Optional<Path> optionalPath(String argument) {
        return Optional.of(argument).filter(text -> !text.isEmpty()).map(Path::of);
    }

    /** Loads only the configuration properties, without the UI. */
    @EnableConfigurationProperties(ChanceryProperties.class)
    static class Settings {}

    /** A backup needs running voters, so the voters of a stopped node are started temporarily. */
    private LedgerBackup.BackupResult createBackup(
            Path backup, ChanceryProperties properties, Optional<Path> subjectKeys) throws IOException {
        LedgerNodeConfig config = NodeConfiguration.ledgerNodeConfig(properties.data(), properties);
        if (!Files.isDirectory(properties.data()) || !LedgerNode.isInitialized(config)) {
            throw new IOException(message("no-ledger", properties.data()));
        }
        try (DataDirectory directory = DataDirectory.acquire(properties.data());
                LedgerNode ledgerNode = NodeConfiguration.start(directory, properties)) {
            return LedgerBackup.create(config, backup, subjectKeys, exportSettings());
        } catch (DataDirectory.InUseException running) {
            return LedgerBackup.create(config, backup, subjectKeys, exportSettings());
        }
    }

    /** Returns the environment settings without secrets. Secret files appear only as paths. */
    private String exportSettings() {
        return environment.entrySet().stream()
                .filter(entry ->
                        entry.getKey().startsWith("CHANCERY_") || entry.getKey().equals("SPRING_PROFILES_ACTIVE"))
                .filter(entry ->
                        !entry.getKey().endsWith("PASSWORD") && !entry.getKey().equals("CHANCERY_DATA"))
                .sorted(Map.Entry.comparingByKey())
                .map(entry -> entry.getKey() + "=" + entry.getValue() + "\n")
                .collect(Collectors.joining());
    }

    private void printResult(
            LedgerBackup.BackupResult result, ChanceryProperties properties, Optional<Path> subjectKeys) {
        out.println(message(
                "made",
                result.checkpoint().head().size(),
                result.newEntries(),
                formatTime(result.checkpoint().signedAt(), properties.zone()),
                result.checkpoint().head().root().base64()));
        if (result.skippedEntries() > 0) {
            out.println(message("made.left-out", result.skippedEntries()));
        }
        out.println(subjectKeys
                .map(file -> message("made.person-keys", file))
                .orElseGet(() -> message("made.no-person-keys")));
        if (result.keysUnconfirmed()) {
            out.println(message("made.doubtful-keys"));
        }
    }

    private void printResult(LedgerBackup.RestoreResult restored, ChanceryProperties properties) {
        String signedAt = formatTime(restored.checkpoint().signedAt(), properties.zone());
        out.println(message(
                "restored",
                properties.data(),
                restored.checkpoint().head().size(),
                signedAt,
                restored.checkpoint().head().root().base64()));
        if (restored.clustered()) {
            out.println(message("restored.cluster", restored.voter()));
            return;
        }
        restored.lostEntries()
                .ifPresentOrElse(
                        lost -> out.println(message(lost == 0 ? "lost.none" : "lost", lost, signedAt)),
                        () -> out.println(message("lost.unknown", signedAt)));
        out.println(message(restored.subjectKeys() ? "restored.person-keys" : "restored.no-person-keys"));
        out.println(message("restored.witnesses"));
        out.println(message("restored.start", properties.data(), LedgerBackup.SETTINGS));
    }

    private static String formatTime(Instant instant, ZoneId zone) {
        return TIME.format(instant.atZone(zone));
    }

    private String message(String key, Object... values) {
        return texts.getTranslation(key, locale, values);
    }
}
