package org.chancery;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.MessageFormat;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.SigningConfig;
import org.chancery.ledger.raft.keyadmin.LogKeyAdmin;
import org.chancery.rules.CalendarFile;
import org.chancery.rules.InvalidCalendarException;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * {@code ./chancery keys}: changes a log key on a stopped node and records the change in the log.
 *
 * <pre>
 * officer NAME FILE                                create an officer's key and print its public key
 * calendar FILE --as NAME=FILE [--as NAME=FILE]    sign a holiday calendar; the node may be running
 * rotate --as NAME=FILE                            rotate the key routinely
 * lost --as NAME=FILE                              replace a lost key
 * stolen --since TIME --as NAME=FILE --as NAME=FILE [--key VKEY]
 *                                                  revoke a compromised key; VKEY selects a retired key
 * begin --line LINE --as NAME=FILE                 add a signature algorithm
 * end --line LINE --as NAME=FILE                   remove a signature algorithm
 * rebuild                                          rebuild a missing log.keys from the log entries
 * </pre>
 *
 * <p>The commands apply to the Ed25519 key unless {@code --line p-256} or {@code --line sm2} is given.
 * {@code --label LABEL} identifies the new key in a token.
 *
 * <p>Exits with 0 on success, or 2 on failure.
 */
public final class KeysCommand {

    private static final int EXIT_OK = 0;
    private static final int EXIT_FAILED = 2;

    private final PrintStream out;
    private final PrintStream err;
    private final ResourceBundle texts;

    KeysCommand(Locale locale, PrintStream out, PrintStream err) {
        this.out = out;
        this.err = err;
        this.texts = ResourceBundle.getBundle(
                "org.chancery.keys",
                locale,
                ResourceBundle.Control.getNoFallbackControl(ResourceBundle.Control.FORMAT_PROPERTIES));
    }

    /** @param arguments the data directory, the subcommand, and settings as {@code --chancery.…=…} */
    public static void main(String[] arguments) {
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        PrintStream err = new PrintStream(System.err, true, StandardCharsets.UTF_8);
        System.exit(new KeysCommand(Locale.getDefault(), out, err).run(List.of(arguments)));
    }

    int run(List<String> arguments) {
        try {
            Path data = Path.of(arguments.getFirst());
            if (arguments.size() > 1 && arguments.get(1).equals("calendar")) {
                return signCalendar(data, arguments.subList(2, arguments.size()));
            }
            Options options = Options.parse(arguments.subList(1, arguments.size()).stream()
                    .filter(each -> !each.startsWith("--chancery."))
                    .toList());
            if (options.action.equals("officer")) {
                print(
                        "officer",
                        LogKeyAdmin.loadOrCreateOfficerKey(options.officers.getFirst()),
                        data.resolve("officers.vkey"));
                return EXIT_OK;
            }
            String[] settings = Stream.concat(
                            arguments.stream().filter(each -> each.startsWith("--chancery.")),
                            Stream.of("--chancery.data=" + data))
                    .toArray(String[]::new);
            try (ConfigurableApplicationContext context = loadProperties(settings)) {
                return changeKeys(context.getBean(ChanceryProperties.class), options);
            }
        } catch (UsageException e) {
            err.println("chancery: " + message("error", e.getMessage()));
            err.println(message("usage"));
            return EXIT_FAILED;
        } catch (Exception | Error failure) {
            err.println("chancery: " + StartupDiagnostics.describe(failure).orElseGet(failure::toString));
            return EXIT_FAILED;
        }
    }

    private int signCalendar(Path data, List<String> args) throws UsageException, IOException {
        if (args.size() < 3 || args.size() % 2 == 0) {
            throw new UsageException("calendar " + String.join(" ", args));
        }
        List<LogKeyAdmin.Officer> officers = new ArrayList<>();
        for (int i = 1; i < args.size(); i += 2) {
            if (!args.get(i).equals("--as")) {
                throw new UsageException(args.get(i));
            }
            officers.add(Options.parseOfficer(args.get(i + 1)));
        }
        try {
            CalendarFile file = CalendarSignatures.sign(Path.of(args.getFirst()), officers);
            print(
                    "done.calendar",
                    file.hash(),
                    new CalendarSignatures(data).countSigners(file),
                    CalendarSignatures.REQUIRED_SIGNERS);
            return EXIT_OK;
        } catch (InvalidCalendarException | UncheckedIOException e) {
            err.println("chancery: " + message("no-calendar", e.getMessage()));
            return EXIT_FAILED;
        }
    }

    private int changeKeys(ChanceryProperties properties, Options options) throws Exception {
        if (!Files.isDirectory(properties.data())) {
            err.println("chancery: " + message("no-folder", properties.data()));
            return EXIT_FAILED;
        }
        LedgerNodeConfig config = NodeConfiguration.ledgerNodeConfig(properties.data(), properties);
        try (DataDirectory directory = DataDirectory.acquire(properties.data())) {
            if (options.action.equals("rebuild")) {
                printRebuildResult(
                        LogKeyAdmin.rebuildHistory(config), directory.path().resolve("log.keys"));
                return EXIT_OK;
            }
            LogKeyAdmin.ChangeResult change = execute(config, options);
            String entries = join(change.entries());
            print("done." + options.action, entries, change.key());
            print(
                    options.nextStepsKey(),
                    directory.path().resolve("log.vkey"),
                    directory.path().resolve("log.keys"));
            if (options.line instanceof LogKeyAdmin.KeySlot.InToken(String label)) {
                print("next.token", label);
            }
            return EXIT_OK;
        }
    }

    private void printRebuildResult(LogKeyAdmin.RebuildResult result, Path file) {
        print("done.rebuild", file, join(result.entries()));
        if (!result.skipped().isEmpty()) {
            print("rebuild.left-out", join(result.skipped()));
        }
    }

    private static String join(List<Long> entries) {
        return entries.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    private static LogKeyAdmin.ChangeResult execute(LedgerNodeConfig config, Options options) {
        Clock clock = Clock.systemUTC();
        if (options.line instanceof LogKeyAdmin.KeySlot.Additional(SigningConfig.Algorithm line)
                && options.action.equals("begin")) {
            return LogKeyAdmin.addAlgorithm(config, line, options.officers, clock);
        }
        if (options.line instanceof LogKeyAdmin.KeySlot.Additional(SigningConfig.Algorithm line)
                && options.action.equals("end")) {
            return LogKeyAdmin.removeAlgorithm(config, line, options.officers, clock);
        }
        LogKeyAdmin.Reason reason = switch (options.action) {
            case "rotate" -> new LogKeyAdmin.Reason.Routine();
            case "lost" -> new LogKeyAdmin.Reason.Lost();
            default -> new LogKeyAdmin.Reason.Compromised(options.since.orElseThrow());
        };
        return options.key.isPresent() && reason instanceof LogKeyAdmin.Reason.Compromised(Instant since)
                ? LogKeyAdmin.reportCompromised(config, options.key.get(), since, options.officers, clock)
                : LogKeyAdmin.rotate(config, options.line, reason, options.officers, clock);
    }

    private static ConfigurableApplicationContext loadProperties(String[] settings) {
        return new SpringApplicationBuilder(Settings.class)
                .web(WebApplicationType.NONE)
                .run(settings);
    }

    /** Loads only the configuration properties, without the UI. */
    @EnableConfigurationProperties(ChanceryProperties.class)
    static class Settings {}

    private void print(String key, Object... values) {
        out.println(message(key, values));
    }

    private String message(String key, Object... values) {
        Object[] plain = Stream.of(values).map(Object::toString).toArray();
        return new MessageFormat(texts.getString(key), Locale.ROOT).format(plain);
    }

    /** Thrown if the arguments are invalid. */
    private static final class UsageException extends Exception {

        UsageException(String argument) {
            super(argument);
        }
    }

    private record Options(
            String action,
            LogKeyAdmin.KeySlot line,
            List<LogKeyAdmin.Officer> officers,
            Optional<Instant> since,
            Optional<String> key) {

        static Options parse(List<String> args) throws UsageException {
            String action = args.isEmpty() ? "" : args.getFirst();
            if (action.equals("officer") && args.size() == 3) {
                return new Options(
                        action,
                        new LogKeyAdmin.KeySlot.Primary(),
                        List.of(new LogKeyAdmin.Officer(args.get(1), Path.of(args.get(2)))),
                        Optional.empty(),
                        Optional.empty());
            }
            if (action.equals("rebuild") && args.size() == 1) {
                return new Options(
                        action, new LogKeyAdmin.KeySlot.Primary(), List.of(), Optional.empty(), Optional.empty());
            }
            boolean changesAlgorithms = action.equals("begin") || action.equals("end");
            if (!changesAlgorithms && !List.of("rotate", "lost", "stolen").contains(action)) {
                throw new UsageException(action);
            }
            List<LogKeyAdmin.Officer> officers = new ArrayList<>();
            Optional<Instant> since = Optional.empty();
            Optional<String> key = Optional.empty();
            Optional<String> line = Optional.empty();
            Optional<String> label = Optional.empty();
            for (int i = 1; i < args.size(); i += 2) {
                String value = i + 1 < args.size() ? args.get(i + 1) : "";
                switch (args.get(i)) {
                    case "--as" -> officers.add(parseOfficer(value));
                    case "--since" -> since = Optional.of(parseInstant(value));
                    case "--key" -> key = Optional.of(value);
                    case "--line" -> line = Optional.of(value);
                    case "--label" -> label = Optional.of(value);
                    default -> throw new UsageException(args.get(i));
                }
            }
            if (action.equals("stolen") != since.isPresent() || key.isPresent() && since.isEmpty()) {
                throw new UsageException("--since");
            }
            if (changesAlgorithms && (line.isEmpty() || line.get().equals("ed25519") || label.isPresent())) {
                throw new UsageException("--line");
            }
            if (key.isPresent() && (line.isPresent() || label.isPresent())) {
                throw new UsageException("--key");
            }
            return new Options(action, parseKeySlot(line.orElse("ed25519"), label), List.copyOf(officers), since, key);
        }

        /** Returns the key of the message that describes the remaining steps. */
        String nextStepsKey() {
            if (action.equals("begin") || action.equals("end")) {
                return "next." + action;
            }
            return line instanceof LogKeyAdmin.KeySlot.Primary ? "next" : "next.line";
        }

        private static LogKeyAdmin.KeySlot parseKeySlot(String name, Optional<String> label) throws UsageException {
            if (label.isPresent() && !(name.equals("p-256") && label.get().matches("[^\\p{Cntrl}]{1,100}"))) {
                throw new UsageException("--label " + label.get());
            }
            return switch (name) {
                case "ed25519" -> new LogKeyAdmin.KeySlot.Primary();
                case "p-256" ->
                    label.<LogKeyAdmin.KeySlot>map(LogKeyAdmin.KeySlot.InToken::new)
                            .orElseGet(() -> new LogKeyAdmin.KeySlot.Additional(SigningConfig.Algorithm.P256));
                case "sm2" -> new LogKeyAdmin.KeySlot.Additional(SigningConfig.Algorithm.SM2);
                default -> throw new UsageException("--line " + name);
            };
        }

        private static LogKeyAdmin.Officer parseOfficer(String value) throws UsageException {
            int split = value.indexOf('=');
            if (split <= 0) {
                throw new UsageException("--as " + value);
            }
            return new LogKeyAdmin.Officer(value.substring(0, split), Path.of(value.substring(split + 1)));
        }

        private static Instant parseInstant(String value) throws UsageException {
            try {
                return Instant.parse(value);
            } catch (DateTimeException e) {
                throw new UsageException("--since " + value);
            }
        }
    }
}
