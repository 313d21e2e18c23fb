package org.chancery.perf.hosts;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A per-process wall clock that can be set, as by an administrator or NTP. The monotonic clock is unaffected. */
public final class VirtualHostClock {

    /** Debian installs the library in an architecture-specific directory. */
    private static final Optional<Path> LIBRARY = Stream.of("x86_64", "aarch64")
            .map(architecture -> Path.of("/usr/lib/" + architecture + "-linux-gnu/faketime/libfaketimeMT.so.1"))
            .filter(Files::exists)
            .findFirst();

    private final Path file;

    /** @param file the file from which the process reads its offset */
    public VirtualHostClock(Path file) throws IOException {
        this.file = file;
        setOffset(Duration.ZERO);
    }

    static boolean isAvailable() {
        return LIBRARY.isPresent();
    }

    /** Returns the environment variables that make a process use this clock. */
    public Map<String, String> environment() {
        return Map.of(
                "LD_PRELOAD", LIBRARY.orElseThrow().toString(),
                "FAKETIME_TIMESTAMP_FILE", file.toString(),
                "FAKETIME_DONT_FAKE_MONOTONIC", "1",
                "FAKETIME_FORCE_MONOTONIC_FIX", "0", // if enabled, every timed wait in a JVM returns immediately
                "FAKETIME_CACHE_DURATION", "1");
    }

    /** Sets the clock's offset, which takes effect within a second. */
    public void setOffset(Duration offset) throws IOException {
        Path next = file.resolveSibling(file.getFileName() + ".next");
        Files.writeString(next, "%+d%n".formatted(offset.toSeconds()));
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
