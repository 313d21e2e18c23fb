package org.chancery.console.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.chancery.testkit.GoCommand;

/**
 * Runs the Go program that mirrors a log ({@code src/test/go/mirror}). It depends only on golang.org/x/mod, from the
 * Debian packages golang and golang-golang-x-mod-dev, which {@code .ci/run} installs.
 */
public record GoMirrorClient(Path program) {

    private static final Path SOURCE = Path.of("src/test/go/mirror/main.go").toAbsolutePath();
    private static final long TIMEOUT_MINUTES = 5;

    /** The exit status and full output. */
    public record Outcome(int status, String output) {}

    /** Compiles the program offline. */
    public static GoMirrorClient build(Path directory) throws IOException, InterruptedException {
        Path program = directory.resolve("stranger");
        Outcome built = run(GoCommand.of("build", "-o", program.toString(), SOURCE.toString()));
        assertThat(built.status()).as(built.output()).isZero();
        return new GoMirrorClient(program);
    }

    /**
     * Mirrors a log into a directory and checks its consistency with any earlier copy there.
     *
     * @param leaves the number of random leaves to prove
     * @param sizes the number of older tree sizes to compare
     * @param witnesses verifier keys of the witnesses that must all cosign
     */
    public Outcome mirror(
            String url, String logKey, Path directory, long seed, int leaves, int sizes, List<String> witnesses)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(program.toString(), url, logKey, directory.toString()));
        command.addAll(List.of(Long.toString(seed), Integer.toString(leaves), Integer.toString(sizes)));
        command.addAll(witnesses);
        return run(new ProcessBuilder(command).redirectErrorStream(true));
    }

    private static Outcome run(ProcessBuilder command) throws IOException, InterruptedException {
        Process process = command.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES)).isTrue();
        return new Outcome(process.exitValue(), output);
    }
}
