package org.chancery;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.chancery.console.account.AccountSecret;
import org.chancery.console.account.DemoCredentials;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.StartupException;
import org.chancery.engine.api.account.AccountService;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.account.UserAccount.Invitation;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.chancery.ledger.Sha256;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.startup.DataDirectoryMode;
import org.chancery.startup.InitialAccountProvider;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the accounts that no administrator can create: those of the demo, and the administrators whom the operator
 * invites with {@code chancery init} or {@code chancery recover-admin}. Each invitation is a file in the data directory.
 * A running node applies and deletes it within seconds.
 */
public final class AccountBootstrap implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(AccountBootstrap.class);
    private static final String INVITATIONS = "invitations";
    private static final int MAX_START_DELAY_SECONDS = 60;

    private final AccountService accounts;
    private final Path data;
    private final DataDirectoryMode mode;
    private final InitialAccountProvider demoAccounts;
    private final ScheduledExecutorService scheduler = DaemonThreads.scheduler("account-bootstrap");
    private final CompletableFuture<Void> firstRun = new CompletableFuture<>();

    AccountBootstrap(AccountService accounts, Path data, DataDirectoryMode mode, InitialAccountProvider demoAccounts) {
        this.accounts = accounts;
        this.data = data;
        this.mode = mode;
        this.demoAccounts = demoAccounts;
    }

    /**
     * Leaves an invitation for the node. The file holds only the hash of the returned secret.
     *
     * @param username must match {@link AccountService#USERNAME_PATTERN}
     */
    public static AccountSecret inviteAdministrator(Path data, String username, Instant now) {
        AccountSecret secret = AccountSecret.generate(username);
        Path directory = data.resolve(INVITATIONS);
        DataFiles.createOwnerOnly(directory);
        DataFiles.writeDurably(
                directory.resolve(Sha256.hex(secret.username()) + ".txt"),
                secret.username() + " " + secret.hash() + " " + now.plus(AccountService.VALIDITY));
        return secret;
    }

    /**
     * Waits up to a minute for the accounts to exist, and then goes on in the background.
     *
     * @throws StartupException if the accounts belong to the other mode, whatever the directory's mode file says
     */
    AccountBootstrap start() {
        scheduler.scheduleWithFixedDelay(this::applyPending, 0, 1, TimeUnit.SECONDS);
        try {
            firstRun.copy()
                    .completeOnTimeout(null, MAX_START_DELAY_SECONDS, TimeUnit.SECONDS)
                    .join();
            return this;
        } catch (CompletionException mismatch) {
            throw (StartupException) mismatch.getCause();
        }
    }

    private void applyPending() {
        try {
            if (!firstRun.isDone()) {
                prepareMode();
            }
            if (Files.isDirectory(data.resolve(INVITATIONS))) {
                DataFiles.list(data.resolve(INVITATIONS))
                        .filter(file -> file.toString().endsWith(".txt"))
                        .forEach(this::applyInvitation);
            }
            firstRun.complete(null);
        } catch (StartupException mismatch) {
            firstRun.completeExceptionally(mismatch);
            close();
        } catch (EngineException e) { // the node already reports why it cannot write
            LOG.debug("The first accounts cannot be created yet", e);
        } catch (RuntimeException e) { // an exception would cancel later runs
            LOG.warn("Failed to read {}; will retry", data.resolve(INVITATIONS), e);
        }
    }

    private void prepareMode() {
        List<UserAccount> managed = accounts.findManaged();
        if (managed.stream().anyMatch(DemoCredentials::isDemoAccount)) {
            DataDirectoryMode.requireSame(data, DataDirectoryMode.DEMO, mode);
        } else if (managed.stream().anyMatch(account -> account.access().isPrivileged())) {
            DataDirectoryMode.requireSame(data, DataDirectoryMode.PRODUCTION, mode);
        } else if (mode == DataDirectoryMode.DEMO) {
            accounts.provision(demoAccounts.createAccounts());
        }
    }

    private void applyInvitation(Path file) {
        String[] fields = DataFiles.readText(file).orElseThrow().strip().split(" ");
        Invitation invitation = new Invitation(fields[1], Instant.parse(fields[2]));
        try {
            if (invitation.expiresAt().isAfter(Instant.now())) {
                accounts.bootstrapAdministrator(fields[0], invitation);
                LOG.info("An administrator was invited by this node's operator");
            }
        } catch (EngineException.NotPermitted | EngineException.InvalidInput refused) {
            LOG.warn("The operator's invitation was refused ({}), so its link will not work", refused.code());
        }
        DataFiles.deleteIfExists(file);
    }

    @Override
    public void close() {
        scheduler.shutdown();
    }
}
