package org.chancery.features.city.planning;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs the locally installed Eclipse SUMO and its Python tools as external processes; nothing is linked. */
public final class SumoInstallation {

    /** Runs its arguments and kills them when stdin closes, which happens however this process exits. */
    private static final String WATCHDOG_SCRIPT = "exec 3<&0; (read x <&3; kill -9 $$) >/dev/null 2>&1 & exec \"$@\"";

    private static final Duration JOB_TIMEOUT = Duration.ofMinutes(30);

    private final Path binDirectory;

    private SumoInstallation(Path binDirectory) {
        this.binDirectory = binDirectory;
    }

    /** Searches {@code SUMO_HOME} and {@code PATH}. */
    public static Optional<SumoInstallation> find() {
        return Stream.concat(
                        Stream.ofNullable(System.getenv("SUMO_HOME")).map(home -> Path.of(home, "bin")),
                        Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                                .map(Path::of))
                .filter(Path::isAbsolute)
                .filter(it -> Files.isExecutable(it.resolve("sumo")) && Files.isExecutable(it.resolve("netconvert")))
                .findFirst()
                .map(SumoInstallation::new);
    }

    /**
     * Starts one of SUMO's programs. The caller must end the process.
     *
     * @param options separated by spaces; file names are relative to the directory
     */
    public Process start(String program, Path directory, String options, Path log) throws IOException {
        // Validation would fetch schemas from the Internet.
        return start(
                List.of(binDirectory.resolve(program).toString()),
                directory,
                options + " --xml-validation never --no-warnings",
                log);
    }

    /**
     * Runs one of SUMO's programs to its end.
     *
     * @throws IOException with the program's output, if it fails or takes more than 30 minutes
     */
    public void run(String program, Path directory, String options) throws IOException {
        Path log = directory.resolve(program + ".log");
        await(start(program, directory, options, log), program, log);
    }

    /** Like {@link #run}, for a script such as {@code routeSampler.py}. */
    void runTool(String script, Path directory, String options) throws IOException {
        Path tool = Stream.of("../tools", "../share/sumo/tools")
                .map(tools -> binDirectory.resolve(tools).resolve(script))
                .filter(Files::isRegularFile)
                .findFirst()
                .orElseThrow(() -> new PlanningException("no-sumo", script));
        Path log = directory.resolve(script + ".log");
        await(start(List.of("python3", tool.toString()), directory, options, log), script, log);
    }

    private static Process start(List<String> program, Path directory, String options, Path log) throws IOException {
        List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", WATCHDOG_SCRIPT, "sh"));
        command.addAll(program);
        command.addAll(List.of(options.split(" ")));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("CHANCERY_") || name.startsWith("SPRING_"));
        return builder.start();
    }

    private static void await(Process process, String name, Path log) throws IOException {
        try {
            if (!process.waitFor(JOB_TIMEOUT) || process.exitValue() != 0) {
                throw new IOException(name + " failed: " + Files.readString(log).strip());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("Interrupted while waiting for " + name, e);
        } finally {
            process.destroyForcibly().onExit().join();
        }
    }
}
