package org.chancery.console;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.chancery.testkit.GeneratedPage;
import org.chancery.testkit.Tool;

/**
 * Runs a script from {@code src/test/node} on the installed Node.js, with the packages pinned by the lock file there.
 * Tests that use it declare {@link Tool#NODE}.
 */
public final class NodeJsProcess implements AutoCloseable {

    private static final Path SOURCES = GeneratedPage.repositoryRoot().resolve("twin-console/app/src/test/node");

    /** One per forked JVM, because they install and run concurrently. */
    private static final Path WORK_DIRECTORY = Path.of("target", "node", System.getProperty("chancery.fork", "alone"))
            .toAbsolutePath();

    private final Path outputFile;
    private final Process process;

    public NodeJsProcess(String script, String... arguments) throws IOException, InterruptedException {
        install();
        outputFile = WORK_DIRECTORY.resolve(script + ".log");
        process = start(
                outputFile,
                Stream.concat(Stream.of(Tool.NODE.path().toString(), script), Stream.of(arguments))
                        .toList());
    }

    /** Returns a script from an installed package, for running in a browser. */
    static String readPackageFile(String path) throws IOException, InterruptedException {
        install();
        return Files.readString(WORK_DIRECTORY.resolve("node_modules").resolve(path));
    }

    private static void install() throws IOException, InterruptedException {
        Files.createDirectories(WORK_DIRECTORY);
        try (Stream<Path> files = Files.list(SOURCES)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.copy(file, WORK_DIRECTORY.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        Path lock = WORK_DIRECTORY.resolve("package-lock.json");
        Path done = WORK_DIRECTORY.resolve("node_modules").resolve("installed.json");
        if (!Files.exists(done) || Files.mismatch(lock, done) >= 0) {
            Path log = WORK_DIRECTORY.resolve("setup.log");
            Process npm =
                    start(log, List.of("npm", "ci", "--ignore-scripts", "--no-audit", "--no-fund", "--prefer-offline"));
            boolean ended = npm.waitFor(5, TimeUnit.MINUTES);
            npm.destroyForcibly();
            if (!ended || npm.exitValue() != 0) {
                throw new AssertionError("npm ci failed: " + Files.readString(log));
            }
            Files.copy(lock, done, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private static Process start(Path output, List<String> command) throws IOException {
        return new ProcessBuilder(command)
                .directory(WORK_DIRECTORY.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
    }

    /** Waits for an output line with this prefix and returns the rest of it. */
    public String awaitLine(String prefix) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
        while (true) {
            Optional<String> line =
                    readOutput().lines().filter(one -> one.startsWith(prefix)).findFirst();
            if (line.isPresent()) {
                return line.get().substring(prefix.length()).strip();
            }
            if (process.waitFor(50, TimeUnit.MILLISECONDS) || System.nanoTime() > end) {
                throw new AssertionError("the script did not say '" + prefix + "', but: " + readOutput());
            }
        }
    }

    String readOutput() {
        try {
            return Files.readString(outputFile);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void sendLine(String line) throws IOException {
        process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
