package org.chancery.perf.hosts;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Runs short-lived system commands. */
final class Shell {

    private Shell() {}

    /** @throws IOException if the command fails; the message includes its output */
    static String run(String... words) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(words).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        int status = process.waitFor();
        if (status != 0) {
            throw new IOException("'" + String.join(" ", words) + "' failed with " + status + ": " + said);
        }
        return said;
    }

    /** Runs a command whose arguments contain no spaces. */
    static String line(String command) throws IOException, InterruptedException {
        return run(command.split(" "));
    }
}
