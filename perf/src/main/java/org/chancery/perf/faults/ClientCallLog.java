package org.chancery.perf.faults;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A client's log of the calls it made and those that were acknowledged. Each line is passed to the operating system
 * before the next call, so it survives a crash of this process.
 */
final class ClientCallLog {

    private final Path file;

    ClientCallLog(Path file) {
        this.file = file;
    }

    /** The contents of the log. */
    record Entries(Set<String> requested, Map<String, String> started, Set<String> completed) {}

    void recordRequested(String key) {
        append("requested " + key);
    }

    void recordStarted(String key, String caseNumber) {
        append("started " + key + " " + caseNumber);
    }

    void recordCompleted(String caseNumber) {
        append("completed " + caseNumber);
    }

    private synchronized void append(String line) {
        try {
            Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Entries read() {
        Set<String> requested = new LinkedHashSet<>();
        Map<String, String> started = new LinkedHashMap<>();
        Set<String> completed = new LinkedHashSet<>();
        try {
            for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
                String[] fields = line.split(" ");
                switch (fields[0]) {
                    case "requested" -> requested.add(fields[1]);
                    case "started" -> started.put(fields[1], fields[2]);
                    case "completed" -> completed.add(fields[1]);
                    default -> throw new IllegalStateException("the call log has an invalid line '" + line + "'");
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Entries(requested, started, completed);
    }
}
