package org.chancery.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.chancery.CalendarSignatures;
import org.chancery.OfflineNode;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.SigningConfig;
import org.chancery.ledger.raft.keyadmin.LogKeyAdmin;
import org.chancery.ledger.raft.keyadmin.LogKeyAdmin.ChangeResult;
import org.chancery.ledger.raft.keyadmin.LogKeyAdmin.KeySlot;
import org.chancery.ledger.raft.keyadmin.LogKeyAdmin.Officer;
import org.chancery.ledger.raft.keyadmin.LogKeyAdmin.Reason;
import org.chancery.rules.CalendarFile;
import org.chancery.rules.InvalidCalendarException;
import org.chancery.startup.DataDirectory;
import org.chancery.terminal.CliTerminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** The commands of key officers. Every change of a log key is recorded in the log. */
@Command(
        name = "keys",
        description = {
            "Manage the log's signing keys, or sign a holiday calendar.",
            "Stop this node first, except for `officer` and `calendar`. The other nodes of a cluster keep running."
        })
final class KeysCommand {

    private static final String SINCE_HELP =
            "The earliest time at which someone else may have had the key, such as `2026-11-20T00:00:00Z`.";

    @Mixin
    private NodeOptions options;

    private final Clock clock = Clock.systemUTC();
    private final CliTerminal terminal;

    KeysCommand(CliTerminal terminal) {
        this.terminal = terminal;
    }

    /** The officers who authorise a command. */
    static class OfficerOptions {
        @Option(
                names = "--officer",
                paramLabel = "NAME=FILE",
                required = true,
                description = "An authorising officer's name and key file.")
        List<Officer> officers;
    }

    /** Adds the signature algorithm that a command applies to. */
    static class AlgorithmOptions extends OfficerOptions {
        @Spec(Spec.Target.MIXEE)
        CommandSpec spec;

        @Option(
                names = "--algorithm",
                paramLabel = "NAME",
                description = "An additional signature algorithm: `p-256` or `sm2`.")
        String algorithm;

        SigningConfig.Algorithm additionalAlgorithm() {
            return switch (algorithm) {
                case "p-256" -> SigningConfig.Algorithm.P256;
                case "sm2" -> SigningConfig.Algorithm.SM2;
                case null, default -> throw invalid("--algorithm must be p-256 or sm2");
            };
        }

        ParameterException invalid(String message) {
            return new ParameterException(spec.commandLine(), message);
        }
    }

    /** Selects the key to replace, by default the Ed25519 key. */
    static final class KeySlotOptions extends AlgorithmOptions {
        @Option(names = "--label", paramLabel = "LABEL", description = "The new P-256 key's label in a PKCS#11 token.")
        String label;

        KeySlot slot() {
            if (label == null) {
                boolean primary = algorithm == null || algorithm.equals("ed25519");
                return primary ? new KeySlot.Primary() : new KeySlot.Additional(additionalAlgorithm());
            }
            if (!"p-256".equals(algorithm) || !label.matches("[^\\p{Cntrl}]{1,100}")) {
                throw invalid("--label needs --algorithm p-256 and 1 to 100 printable characters");
            }
            return new KeySlot.InToken(label);
        }
    }

    static Officer parseOfficer(String value) {
        int split = value.indexOf('=');
        if (split <= 0) {
            throw new TypeConversionException("'" + value + "' is not NAME=FILE");
        }
        return new Officer(value.substring(0, split), Path.of(value.substring(split + 1)));
    }

    @Command(name = "officer", description = "Create an officer's key and print its public key.")
    void createOfficer(
            @Parameters(paramLabel = "NAME", description = "A public name: a role rather than a person.") String name,
            @Parameters(paramLabel = "FILE", description = "The key file. An existing key is kept.") Path file) {
        String key = LogKeyAdmin.loadOrCreateOfficerKey(new Officer(name, file));
        terminal.print("keys.officer", key, options.data.resolve("officers.vkey"));
    }

    @Command(name = "calendar", description = "Sign a holiday calendar. It needs two officers' signatures in total.")
    void signCalendar(
            @Parameters(paramLabel = "FILE", description = "The calendar.") Path calendar,
            @Mixin OfficerOptions signers)
            throws IOException {
        try {
            CalendarFile file = CalendarSignatures.sign(calendar, signers.officers);
            long count = new CalendarSignatures(options.data).countSigners(file);
            terminal.print("keys.done.calendar", file.hash(), count, CalendarSignatures.REQUIRED_SIGNERS);
        } catch (InvalidCalendarException | UncheckedIOException e) {
            throw terminal.failure(
                    "keys.no-calendar",
                    e instanceof UncheckedIOException ? FailureFormatter.describe(e) : e.getMessage());
        }
    }

    @Command(name = "rotate", description = "Rotate the Ed25519 key, or the key of `--algorithm`.")
    void rotate(@Mixin KeySlotOptions key) throws IOException {
        replaceKey("keys.done.rotate", key, new Reason.Routine());
    }

    @Command(name = "lost", description = "Replace the lost Ed25519 key, or the key of `--algorithm`.")
    void replaceLost(@Mixin KeySlotOptions key) throws IOException {
        replaceKey("keys.done.lost", key, new Reason.Lost());
    }

    @Command(name = "stolen", description = "Revoke the Ed25519 key, or the key of `--algorithm`. Needs two officers.")
    void revokeStolen(
            @Option(names = "--since", paramLabel = "TIME", required = true, description = SINCE_HELP) Instant since,
            @Option(names = "--key", paramLabel = "VKEY", description = "A retired key to revoke.") String retired,
            @Mixin KeySlotOptions key)
            throws IOException {
        if (retired == null) {
            replaceKey("keys.done.stolen", key, new Reason.Compromised(since));
        } else if (key.algorithm != null || key.label != null) {
            throw key.invalid("--key cannot be combined with --algorithm or --label");
        } else {
            change(
                    "keys.done.stolen",
                    "keys.next",
                    config -> LogKeyAdmin.reportCompromised(config, retired, since, key.officers, clock));
        }
    }

    @Command(name = "add-algorithm", description = "Start signing with `--algorithm` as well.")
    void addAlgorithm(@Mixin AlgorithmOptions key) throws IOException {
        SigningConfig.Algorithm added = key.additionalAlgorithm();
        change(
                "keys.done.add",
                "keys.next.add",
                config -> LogKeyAdmin.addAlgorithm(config, added, key.officers, clock));
    }

    @Command(name = "remove-algorithm", description = "Stop signing with `--algorithm`.")
    void removeAlgorithm(@Mixin AlgorithmOptions key) throws IOException {
        SigningConfig.Algorithm removed = key.additionalAlgorithm();
        change(
                "keys.done.remove",
                "keys.next.remove",
                config -> LogKeyAdmin.removeAlgorithm(config, removed, key.officers, clock));
    }

    @Command(name = "rebuild", description = "Rebuild a missing `log.keys` from the log's entries.")
    void rebuildHistory() throws IOException {
        try (OfflineNode offline = options.loadExisting(terminal);
                DataDirectory directory = DataDirectory.acquire(options.data)) {
            LogKeyAdmin.RebuildResult result = LogKeyAdmin.rebuildHistory(offline.ledgerConfig());
            terminal.print("keys.done.rebuild", directory.path().resolve("log.keys"), join(result.entries()));
            if (!result.skipped().isEmpty()) {
                terminal.print("keys.rebuild.skipped", join(result.skipped()));
            }
        }
    }

    private void replaceKey(String doneMessage, KeySlotOptions key, Reason reason) throws IOException {
        KeySlot slot = key.slot();
        String nextSteps = slot instanceof KeySlot.Primary ? "keys.next" : "keys.next.additional";
        change(doneMessage, nextSteps, config -> LogKeyAdmin.rotate(config, slot, reason, key.officers, clock));
        if (slot instanceof KeySlot.InToken(String label)) {
            terminal.print("keys.next.token", label);
        }
    }

    /** Applies a change while the data directory is locked, then prints the messages with these keys. */
    private void change(String doneMessage, String nextSteps, Function<LedgerNodeConfig, ChangeResult> change)
            throws IOException {
        try (OfflineNode offline = options.loadExisting(terminal);
                DataDirectory directory = DataDirectory.acquire(options.data)) {
            ChangeResult result = change.apply(offline.ledgerConfig());
            Path data = directory.path();
            terminal.print(doneMessage, join(result.entries()), result.key());
            terminal.print(nextSteps, data.resolve("log.vkey"), data.resolve("log.keys"));
        }
    }

    private static String join(List<Long> entries) {
        return entries.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
