package org.chancery.cli;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.Callable;
import org.chancery.OfflineNode;
import org.chancery.console.notifications.SmtpProperties;
import org.chancery.engine.api.account.AccountService;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.ledger.log.KeystoreSecret;
import org.chancery.ledger.raft.backup.BackupEncryption;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.startup.DataDirectory;
import org.chancery.startup.DataDirectoryMode;
import org.chancery.terminal.CliTerminal;
import org.chancery.terminal.ExitCodes;
import org.springframework.boot.context.properties.bind.Binder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Prepares a data directory for production. It validates everything before it writes anything. */
@Command(
        name = "init",
        description = {
            "Prepare a production data directory, its secrets and its first two administrators.",
            "Settings given with `--set` are saved in its `node.properties`."
        })
final class InitCommand implements Callable<Integer> {

    @Mixin
    private NodeOptions options;

    @Option(names = "--url", paramLabel = "URL", required = true, description = "The console's public HTTPS address.")
    private URI url;

    @Option(
            names = "--origin",
            paramLabel = "NAME",
            description = "The ledger's permanent name. Default: the URL's host, then `/main`.")
    private Optional<String> origin = Optional.empty();

    @Option(
            names = "--zone",
            paramLabel = "ZONE",
            required = true,
            description = "The office's time zone, such as `Asia/Shanghai`.")
    private ZoneId zone;

    @Option(
            names = "--admin",
            paramLabel = "USER",
            required = true,
            description = "An administrator's user name. Give this option twice.")
    private List<String> administrators;

    @Option(
            names = "--secrets",
            paramLabel = "DIR",
            required = true,
            description = "A directory for the secrets, outside the data directory.")
    private Path secrets;

    private final CliTerminal terminal;

    InitCommand(CliTerminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        Path data = options.data.toAbsolutePath().normalize();
        secrets = secrets.toAbsolutePath().normalize();
        Path keystoreSecret = secrets.resolve("keystore.secret");
        Path backupKey = secrets.resolve(DoctorCommand.BACKUP_KEY);
        String logName = origin.orElse(url.getHost() + "/main");
        List<String> usernames =
                administrators.stream().map(UserAccount::normalize).distinct().toList();
        require(url.toString().matches("https://[^/@?#]+/?") && url.getHost() != null, "init.url");
        require(logName.matches("[\\w.-]+(/[\\w.-]+)+"), "init.origin");
        require(
                usernames.size() == 2
                        && usernames.stream().allMatch(name -> name.matches(AccountService.USERNAME_PATTERN)),
                "init.administrators");
        require(
                options.overrides().keySet().stream().noneMatch(name -> name.matches("(?i).*(password|secret)")),
                "init.secret-value");
        require(!secrets.startsWith(data), "init.secrets-inside");
        require(
                !Files.exists(data) || DataFiles.list(data).allMatch(file -> file.endsWith("node.lock")),
                "init.exists",
                data);
        for (Path file : List.of(keystoreSecret, backupKey)) {
            require(!Files.exists(file), "init.exists", file);
        }
        try (OfflineNode node = options.load(data)) { // throws if a setting is invalid
            Binder.get(node.environment()).bindOrCreate("chancery.mail", SmtpProperties.class);
        }

        try (DataDirectory directory = DataDirectory.acquire(data)) {
            if (!Files.exists(secrets)) {
                DataFiles.createOwnerOnly(secrets);
            }
            KeystoreSecret.generate(keystoreSecret);
            Properties settings = new Properties();
            settings.putAll(options.overrides());
            settings.putAll(Map.of(
                    "chancery.origin",
                    logName,
                    "chancery.zone",
                    zone.getId(),
                    "chancery.mail.console",
                    url.toString(),
                    "chancery.keystore.secret-file",
                    keystoreSecret.toString(),
                    "chancery.backup.recipient",
                    BackupEncryption.generateIdentity(backupKey)));
            ByteArrayOutputStream file = new ByteArrayOutputStream();
            settings.store(
                    file, " Settings of this node; restart it after a change. Name secrets by file, never by value.");
            DataDirectoryMode.checkOrInitialize(directory.path(), DataDirectoryMode.PRODUCTION);
            DataFiles.writeDurably(data.resolve(SettingOptions.FILE), file.toByteArray());
            terminal.print("init.done", data, logName, keystoreSecret, backupKey);
            usernames.forEach(name -> RecoverAdminCommand.invite(terminal, data, name, url.toString()));
        }
        return ExitCodes.OK;
    }

    private void require(boolean condition, String key, Object... values) {
        if (!condition) {
            throw terminal.failure(key, values);
        }
    }
}
