package org.chancery.cli;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import javax.net.ssl.SSLException;
import org.chancery.ChanceryProperties;
import org.chancery.OfflineNode;
import org.chancery.console.security.LoginProperties;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.StartupException;
import org.chancery.ledger.ByzantineQuorum;
import org.chancery.ledger.DiskSpace;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.raft.backup.BackupEncryption;
import org.chancery.ledger.raft.cluster.ClusterSetup;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.WitnessPolicy;
import org.chancery.startup.DataDirectory;
import org.chancery.startup.DataDirectoryMode;
import org.chancery.terminal.CliTerminal;
import org.chancery.terminal.ExitCodes;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.web.server.Ssl;
import org.springframework.core.env.Environment;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Reports what is unsafe or missing in a node's settings and files. It changes nothing, and the node may be running. */
@Command(
        name = "doctor",
        description = {
            "Report what is unsafe or missing for production.",
            "Run it with the node's user and environment. The exit code is 1 if anything is unsafe."
        })
final class DoctorCommand implements Callable<Integer> {

    /** The private backup key that {@code init} writes next to the keystore secret. */
    static final String BACKUP_KEY = "backup.key";

    private enum Severity {
        UNSAFE,
        MISSING
    }

    @Mixin
    private NodeOptions options;

    private final CliTerminal terminal;
    private final List<Severity> findings = new ArrayList<>();
    private int passed;

    DoctorCommand(CliTerminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        try (OfflineNode node = options.loadExisting(terminal)) {
            checkSecrets(node.properties());
            checkAccess(node.properties(), node.environment());
            checkPublicUrl(node.environment().getProperty("chancery.mail.console", ""));
            checkLedger(node.properties());
        }
        int unsafe = Collections.frequency(findings, Severity.UNSAFE);
        terminal.print("doctor.summary", unsafe, findings.size() - unsafe, passed);
        return unsafe == 0 ? ExitCodes.OK : ExitCodes.NEGATIVE;
    }

    private void checkSecrets(ChanceryProperties settings) {
        check(DataDirectoryMode.isProduction(settings.data()), Severity.UNSAFE, "doctor.demo");
        checkSucceeds(() -> DataDirectory.requireRestrictedPermissions(settings.data()));
        checkSucceeds(() -> settings.keystore().unlock(settings.data(), true));
        check(BackupEncryption.isRecipient(settings.backup().recipient()), Severity.MISSING, "doctor.backup");
        check(
                !hasLine(settings.data().resolve(SettingOptions.FILE), "(?i)[\\w.-]+(password|secret)\\s*[=:].+"),
                Severity.UNSAFE,
                "doctor.inline-secret");
        Path backupKey = settings.keystore().secretFile().resolveSibling(BACKUP_KEY);
        check(!Files.exists(backupKey), Severity.UNSAFE, "doctor.backup-key", backupKey);
    }

    private void checkAccess(ChanceryProperties settings, Environment environment) {
        Set<Actor.Role> exempt = EnumSet.complementOf(EnumSet.of(Actor.Role.APPLICANT));
        exempt.removeAll(Binder.get(environment)
                .bindOrCreate("chancery.login", LoginProperties.class)
                .secondFactorRoles());
        check(exempt.isEmpty(), Severity.UNSAFE, "doctor.second-factor", exempt);
        check(!settings.directDeployment(), Severity.UNSAFE, "doctor.direct-deployment");
        String address = environment.getProperty("server.address", "");
        boolean tls = Binder.get(environment)
                .bind("server.ssl", Ssl.class)
                .map(ssl -> ssl.isEnabled())
                .orElse(false);
        check(tls || address.matches("127\\.[\\d.]+|::1|localhost"), Severity.MISSING, "doctor.address", address);
        check(!environment.getProperty("chancery.mail.host", "").isEmpty(), Severity.MISSING, "doctor.mail");
        check(
                !environment.getProperty("chancery.documents.clamd", "").isEmpty(),
                Severity.MISSING,
                "doctor.virus-scanner");
    }

    /** The cookie's prefix shows that the node knows the request to be secure, so it trusts the proxy's headers. */
    private void checkPublicUrl(String url) throws InterruptedException {
        if (!check(url.startsWith("https://"), Severity.UNSAFE, "doctor.url")) {
            return;
        }
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpRequest request = HttpRequest.newBuilder(URI.create(url).resolve("/login"))
                    .timeout(Duration.ofSeconds(15))
                    .build();
            HttpResponse<Void> response = client.send(request, HttpResponse.BodyHandlers.discarding());
            if (check(
                    response.statusCode() == 200,
                    Severity.MISSING,
                    "doctor.unreachable",
                    url,
                    "HTTP " + response.statusCode())) {
                check(
                        response.headers().allValues("Set-Cookie").stream()
                                .anyMatch(cookie -> cookie.startsWith("__Host-")),
                        Severity.UNSAFE,
                        "doctor.proxy");
            }
        } catch (IOException e) {
            check(
                    false,
                    Severity.MISSING,
                    "doctor.unreachable",
                    url,
                    terminal.message(e instanceof SSLException ? "doctor.certificate" : "doctor.no-answer"));
        }
    }

    private void checkLedger(ChanceryProperties settings) {
        Path data = settings.data();
        check(!settings.origin().startsWith("chancery.local/"), Severity.UNSAFE, "doctor.origin");
        check(ClusterSetup.isNode(data), Severity.MISSING, "doctor.one-machine");
        check(
                hasLine(data.resolve("witnesses.policy"), "witness\\s+\\S+\\s+\\S+\\s+http.*"),
                Severity.MISSING,
                "doctor.witness");
        checkSucceeds(() -> checkWitnessQuorum(data.resolve("witnesses.policy")));
        check(hasLine(data.resolve("officers.vkey"), "[^#].*"), Severity.MISSING, "doctor.officers");
        check(!DiskSpace.of(data, settings.minFreeDisk().toBytes()).isLow(), Severity.MISSING, "doctor.disk");
        checkSucceeds(() -> {
            LocalDate end = OfflineNode.lastCalendarDay(settings);
            check(end.isAfter(LocalDate.now(settings.zone()).plusDays(60)), Severity.MISSING, "doctor.calendar", end);
        });
    }

    private void checkWitnessQuorum(Path file) throws IOException {
        if (Files.notExists(file)) {
            return; // the node writes it at its first start
        }
        try {
            WitnessPolicy policy = WitnessPolicy.parse(Files.readString(file));
            int witnesses = policy.countingWitnesses();
            terminal.print("doctor.tolerance", policy.toleratedLiars(), witnesses);
            check(
                    policy.toleratedLiars() == ByzantineQuorum.toleratedLiars(witnesses),
                    Severity.UNSAFE,
                    "doctor.quorum",
                    file,
                    ByzantineQuorum.size(witnesses),
                    witnesses);
        } catch (MalformedTextException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
    }

    private static boolean hasLine(Path file, String pattern) {
        return DataFiles.readText(file)
                .orElse("")
                .lines()
                .anyMatch(line -> line.strip().matches(pattern));
    }

    private interface StartupCheck {
        void run() throws IOException;
    }

    /** Reports what would stop the node from starting. */
    private void checkSucceeds(StartupCheck check) {
        try {
            check.run();
            passed++;
        } catch (IOException | StartupException | LedgerException e) {
            report(Severity.UNSAFE, FailureFormatter.describe(e));
        }
    }

    private boolean check(boolean fine, Severity severity, String key, Object... values) {
        if (fine) {
            passed++;
        } else {
            report(severity, terminal.message(key, values));
        }
        return fine;
    }

    private void report(Severity severity, String text) {
        findings.add(severity);
        terminal.print("doctor." + severity, text);
    }
}
