package org.chancery;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.chancery.console.shell.MessageBundles;
import org.chancery.ledger.raft.cluster.ClusterSetup;
import org.chancery.ledger.raft.cluster.PendingJoin;

/**
 * {@code ./chancery join}: prepares a new node for a running cluster, or a new key for a stopped node. Prints the
 * membership change for two administrators to approve on any node, waits for approval, then fetches what the node
 * needs. If interrupted, it can be rerun unchanged. Exits with 0 if the node can be started, or 1 if nothing was
 * changed.
 */
public final class JoinCommand {

    private static final int EXIT_OK = 0;
    private static final int EXIT_FAILED = 1;
    private static final Duration APPROVAL_TIMEOUT = Duration.ofDays(7);

    private final MessageBundles texts = new MessageBundles(List.of("org.chancery.join"));
    private final Locale locale;
    private final PrintStream out;
    private final PrintStream err;

    JoinCommand(Locale locale, PrintStream out, PrintStream err) {
        this.locale = locale;
        this.out = out;
        this.err = err;
    }

    /** @param arguments the data directory; for a new node, also the {@code cluster} file and the node's HOST:PORT */
    public static void main(String[] arguments) {
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        PrintStream err = new PrintStream(System.err, true, StandardCharsets.UTF_8);
        System.exit(new JoinCommand(Locale.getDefault(), out, err).run(List.of(arguments), APPROVAL_TIMEOUT));
    }

    int run(List<String> arguments, Duration timeout) {
        Path data = Path.of(arguments.getFirst());
        try (DataDirectory directory = DataDirectory.acquire(data)) {
            PendingJoin join = arguments.size() == 1
                    ? ClusterSetup.renew(directory.path())
                    : startJoin(directory.path(), arguments);
            out.println(message("line", join.change(), join.fingerprint()));
            if (join.await(timeout)) {
                out.println(message("ready", data));
                return EXIT_OK;
            }
            err.println("chancery: " + message("waited"));
        } catch (DataDirectory.InUseException running) {
            err.println("chancery: " + message("running", data));
        } catch (IOException | RuntimeException failure) {
            err.println("chancery: "
                    + StartupDiagnostics.describe(failure).orElseGet(() -> String.valueOf(failure.getMessage())));
        }
        return EXIT_FAILED;
    }

    private PendingJoin startJoin(Path data, List<String> arguments) {
        String address = arguments.get(2);
        int colon = address.lastIndexOf(':');
        if (colon < 1 || !address.substring(colon + 1).matches("\\d{1,5}")) {
            throw new IllegalArgumentException(message("address", address));
        }
        return ClusterSetup.join(
                data,
                Path.of(arguments.get(1)),
                address.substring(0, colon),
                Integer.parseInt(address.substring(colon + 1)));
    }

    private String message(String key, Object... values) {
        return texts.getTranslation(key, locale, values);
    }
}
