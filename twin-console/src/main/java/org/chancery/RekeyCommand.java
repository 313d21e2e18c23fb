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
import org.chancery.console.shell.Texts;
import org.chancery.ledger.Quorum;
import org.chancery.ledger.RenewalBrokenOff;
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

    static final int RENEWED = 0;
    static final int UNCHANGED = 1;
    static final int BROKEN_OFF = 2;

    private final Texts texts = new Texts(List.of("org.chancery.rekey"));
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
            return unchanged(say("no-folder"));
        }
        String data = arguments.getFirst();
        Set<String> lost = new TreeSet<>(arguments.subList(1, arguments.size()));
        try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Settings.class)
                        .web(WebApplicationType.NONE)
                        .run("--chancery.data=" + data);
                DataFolder folder = DataFolder.take(Path.of(data))) {
            ChanceryProperties properties = context.getBean(ChanceryProperties.class);
            String generation = Quorum.renewGroupKey(NodeParts.quorumConfig(folder.path(), properties), lost);
            out.println(say("renewed", generation));
            lost.forEach(voter -> out.println(say("replaced", voter)));
            if (!lost.isEmpty()) { // each voter's directory also holds the log key and the subject keys
                out.println(say("also-there", String.join(", ", lost), data));
            }
            return RENEWED;
        } catch (DataFolder.InUse running) {
            return unchanged(say("running", data));
        } catch (RenewalBrokenOff half) {
            half.replaced().stream().sorted().forEach(voter -> err.println(say("broken-off.replaced", voter)));
            return brokenOff(half.getMessage());
        } catch (IOException | RuntimeException failure) {
            return StartFailure.line(failure).map(this::unchanged).orElseGet(() -> brokenOff(failure.toString()));
        }
    }

    private int brokenOff(String why) {
        err.println("chancery: " + say("broken-off", why));
        err.println(say("broken-off.repeat"));
        return BROKEN_OFF;
    }

    /** Loads only the configuration properties, without the UI. */
    @EnableConfigurationProperties(ChanceryProperties.class)
    static class Settings {}

    private int unchanged(String why) {
        err.println("chancery: " + why);
        return UNCHANGED;
    }

    private String say(String key, Object... values) {
        return texts.getTranslation(key, locale, values);
    }
}
