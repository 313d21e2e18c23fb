package org.chancery.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.Callable;
import org.chancery.AccountBootstrap;
import org.chancery.OfflineNode;
import org.chancery.engine.api.account.AccountService;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.startup.DataDirectoryMode;
import org.chancery.terminal.CliTerminal;
import org.chancery.terminal.ExitCodes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Invites an administrator on the authority of whoever can write to the data directory. */
@Command(
        name = "recover-admin",
        description = {
            "Reset an administrator who cannot sign in, and print a new invitation link.",
            "A new name is accepted only while there are fewer than two enabled administrators."
        })
final class RecoverAdminCommand implements Callable<Integer> {

    @Parameters(paramLabel = "USER", description = "The administrator's user name.")
    private String username;

    @Mixin
    private NodeOptions options;

    private final CliTerminal terminal;

    RecoverAdminCommand(CliTerminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        if (!UserAccount.normalize(username).matches(AccountService.USERNAME_PATTERN)) {
            throw terminal.failure("recover-admin.invalid");
        }
        if (DataDirectoryMode.read(options.data).isEmpty()) {
            throw terminal.failure("no-data-directory", options.data);
        }
        String owner = Files.getOwner(options.data).getName();
        if (System.getProperty("user.name").equals("root") && !owner.equals("root")) {
            throw terminal.failure("recover-admin.owner", owner);
        }
        try (OfflineNode node = options.loadExisting(terminal)) {
            invite(
                    terminal,
                    options.data,
                    username,
                    node.environment().getProperty("chancery.mail.console", "https://HOST"));
            terminal.print("recover-admin.done");
        }
        return ExitCodes.OK;
    }

    static void invite(CliTerminal terminal, Path data, String username, String consoleUrl) {
        String link = AccountBootstrap.inviteAdministrator(data, username, Instant.now())
                .invitationLink(consoleUrl);
        terminal.print("users.link", username);
        terminal.out().println("  " + link);
    }
}
