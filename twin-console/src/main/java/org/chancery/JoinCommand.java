package org.chancery;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.chancery.console.shell.Texts;
import org.chancery.ledger.Cluster;
import org.chancery.ledger.Joining;

/**
 * {@code ./chancery join}: prepares a new node for a running cluster, or a new key for a stopped node. Prints the
 * membership change for two administrators to approve on any node, waits for approval, then fetches what the node
 * needs. If interrupted, it can be rerun unchanged. Exits with 0 if the node can be started, or 1 if nothing was
 * changed.
 */
public final class JoinCommand {

    private static final int READY = 0;
    private static final int NOT_READY = 1;
    private static final Duration PATIENCE = Duration.ofDays(7);

    private final Texts texts = new Texts(List.of("org.chancery.join"));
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
        System.exit(new JoinCommand(Locale.getDefault(), out, err).run(List.of(arguments), PATIENCE));
    }

    int run(List<String> arguments, Duration patience) {
        Path data = Path.of(arguments.getFirst());
        try (DataFolder folder = DataFolder.take(data)) {
            Joining joining = arguments.size() == 1 ? Cluster.renew(folder.path()) : joining(folder.path(), arguments);
            out.println(say("line", joining.change(), joining.fingerprint()));
            if (joining.await(patience)) {
                out.println(say("ready", data));
                return READY;
            }
            err.println("chancery: " + say("waited"));
        } catch (DataFolder.InUse running) {
            err.println("chancery: " + say("running", data));
        } catch (IOException | RuntimeException failure) {
            err.println(
                    "chancery: " + StartFailure.line(failure).orElseGet(() -> String.valueOf(failure.getMessage())));
        }
        return NOT_READY;
    }

    private Joining joining(Path data, List<String> arguments) {
        String address = arguments.get(2);
        int colon = address.lastIndexOf(':');
        if (colon < 1 || !address.substring(colon + 1).matches("\\d{1,5}")) {
            throw new IllegalArgumentException(say("address", address));
        }
        return Cluster.join(
                data,
                Path.of(arguments.get(1)),
                address.substring(0, colon),
                Integer.parseInt(address.substring(colon + 1)));
    }

    private String say(String key, Object... values) {
        return texts.getTranslation(key, locale, values);
    }
}
