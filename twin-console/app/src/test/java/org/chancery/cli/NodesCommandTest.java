package org.chancery.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.chancery.terminal.CliTerminal;
import org.chancery.terminal.ExitCodes;
import org.junit.jupiter.api.Test;

class NodesCommandTest {

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final AtomicInteger passwordPrompts = new AtomicInteger();

    private int run(String... arguments) {
        PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
        return ChanceryCommand.create(new CliTerminal(Locale.ENGLISH, out, out, Map.of(), () -> {
                    passwordPrompts.incrementAndGet();
                    return Optional.of("secret");
                }))
                .execute(arguments);
    }

    @Test
    void noPasswordIsAskedForWhereOthersCouldReadIt() {
        assertThat(run("nodes", "--url", "http://192.0.2.7:8080", "--user", "admin", "list"))
                .isEqualTo(ExitCodes.FAILED);
        assertThat(output.toString(StandardCharsets.UTF_8)).contains("could be intercepted", "Nothing was sent");
        assertThat(passwordPrompts).hasValue(0);
    }

    @Test
    void passwordFromTheEnvironmentIsNotPromptedFor() {
        CommandRun run = CommandRun.capture(out -> ChanceryCommand.create(new CliTerminal(
                        Locale.ENGLISH, out, out, Map.of("CHANCERY_PASSWORD", "secret"), Optional::empty))
                .execute("nodes", "--url", "http://127.0.0.1:1", "--user", "admin", "list"));

        assertThat(run.text()).contains("http://127.0.0.1:1").doesNotContain("password for");
    }

    @Test
    void nodeThatDoesNotAnswerIsReported() {
        assertThat(run("nodes", "--url", "http://127.0.0.1:1", "--user", "admin", "list"))
                .isEqualTo(ExitCodes.FAILED);
        assertThat(passwordPrompts).hasValue(1);
        assertThat(output.toString(StandardCharsets.UTF_8))
                .contains("http://127.0.0.1:1")
                .doesNotContain("secret");
    }
}
