package org.chancery.perf.hosts;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Runs short-lived system commands. */
final class ShellCommands {

    private ShellCommands() {}

    /** @throws IOException if the command fails; the message includes its output */
    static String run(String... arguments) throws IOException, InterruptedException {
        Process process =
                new ProcessBuilder(arguments).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        int status = process.waitFor();
        if (status != 0) {
            throw new IOException("'" + String.join(" ", arguments) + "' failed with " + status + ": " + output);
        }
        return output;
    }

    /** Runs a command whose arguments contain no spaces. */
    static String runLine(String command) throws IOException, InterruptedException {
        return run(command.split(" "));
    }
}
