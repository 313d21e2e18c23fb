package org.chancery;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.chancery.console.shell.MessageBundles;
import org.chancery.ledger.IncompleteKeyRotationException;
import org.chancery.ledger.node.LedgerNode;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * {@code ./chancery rekey}: rotates the group key of a stopped node, after replacing any voter keys declared lost. No
 * encrypted data is read or written. The rotation is recorded in the ledger as soon as the node writes again.
 *
 * <p>Exits with 0 on success, 1 if nothing was changed, or 2 if interrupted. In the last case it lists the keys already
 * replaced and can be rerun.
 */
public final class RekeyCommand {

    static final int EXIT_ROTATED = 0;
    static final int EXIT_UNCHANGED = 1;
    static final int EXIT_INCOMPLETE = 2;

    private final MessageBundles texts = new MessageBundles(List.of("org.chancery.rekey"));
    private final Locale locale;
    private final PrintStream out;
    private final PrintStream err;

    RekeyCommand(Locale locale, PrintStream out, PrintStream err) {
        this.locale = locale;
        this.out = out;
        this.err = err;
    }

    /** @param arguments the data directory, then the voters whose keys are lost */
    public static void main(String[] arguments) {
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        PrintStream err = new PrintStream(System.err, true, StandardCharsets.UTF_8);
        System.exit(new RekeyCommand(Locale.getDefault(), out, err).run(List.of(arguments)));
    }

    int run(List<String> arguments) {
        if (arguments.isEmpty() || !Files.isDirectory(Path.of(arguments.getFirst()))) {
            return reportUnchanged(message("no-folder"));
        }
        String data = arguments.getFirst();
        Set<String> lost = new TreeSet<>(arguments.subList(1, arguments.size()));
        try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Settings.class)
                        .web(WebApplicationType.NONE)
                        .run("--chancery.data=" + data);
                DataDirectory directory = DataDirectory.acquire(Path.of(data))) {
            ChanceryProperties properties = context.getBean(ChanceryProperties.class);
            String generation =
                    LedgerNode.rotateGroupKey(NodeConfiguration.ledgerNodeConfig(directory.path(), properties), lost);
            out.println(message("renewed", generation));
            lost.forEach(voter -> out.println(message("replaced", voter)));
            if (!lost.isEmpty()) { // each voter's directory also holds the log key and the subject keys
                out.println(message("also-there", String.join(", ", lost), data));
            }
            return EXIT_ROTATED;
        } catch (DataDirectory.InUseException running) {
            return reportUnchanged(message("running", data));
        } catch (IncompleteKeyRotationException incomplete) {
            incomplete.replaced().stream()
                    .sorted()
                    .forEach(voter -> err.println(message("broken-off.replaced", voter)));
            return reportIncomplete(incomplete.getMessage());
        } catch (IOException | RuntimeException failure) {
            return StartupDiagnostics.describe(failure)
                    .map(this::reportUnchanged)
                    .orElseGet(() -> reportIncomplete(failure.toString()));
        }
    }

    private int reportIncomplete(String reason) {
        err.println("chancery: " + message("broken-off", reason));
        err.println(message("broken-off.repeat"));
        return EXIT_INCOMPLETE;
    }

    /** Loads only the configuration properties, without the UI. */
    @EnableConfigurationProperties(ChanceryProperties.class)
    static class Settings {}

    private int reportUnchanged(String reason) {
        err.println("chancery: " + reason);
        return EXIT_UNCHANGED;
    }

    private String message(String key, Object... values) {
        return texts.getTranslation(key, locale, values);
    }
}
