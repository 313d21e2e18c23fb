package org.chancery.testkit;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Assertions;

/**
 * Feeds a parser with inputs from Jazzer ({@code ./chancery bench fuzz}) or from its saved corpus. An input fails if the
 * target throws anything, or allocates too much.
 */
public final class FuzzHarness {

    private static final long MAX_ALLOCATED_BYTES = 128 << 20;

    private static FuzzTarget fuzzed;

    /** Passes untrusted bytes to a parser, and catches only the exceptions that the parser documents. */
    public interface FuzzTarget {
        void parse(byte[] input) throws Exception;
    }

    private FuzzHarness() {}

    /** Runs every input in the resource {@code fuzz/CLASS.zip}, where CLASS is the target's simple class name. */
    public static void replayCorpus(FuzzTarget target) throws IOException {
        String name = "/fuzz/" + target.getClass().getSimpleName() + ".zip";
        int count = 0;
        try (ZipInputStream corpus = new ZipInputStream(target.getClass().getResourceAsStream(name))) {
            for (ZipEntry entry = corpus.getNextEntry(); entry != null; entry = corpus.getNextEntry()) {
                byte[] input = corpus.readAllBytes();
                Assertions.assertDoesNotThrow(() -> run(target, input), entry.getName() + " in " + name);
                count++;
            }
        }
        Assertions.assertNotEquals(0, count, name + " is empty");
    }

    /** Called by Jazzer with the target's class name. */
    public static void fuzzerInitialize(String[] arguments) throws ReflectiveOperationException {
        var constructor =
                Class.forName(arguments[0]).asSubclass(FuzzTarget.class).getDeclaredConstructor();
        constructor.setAccessible(true);
        fuzzed = constructor.newInstance();
    }

    /** Called by Jazzer for each input. */
    public static void fuzzerTestOneInput(byte[] input) throws Exception {
        run(fuzzed, input);
    }

    /** Measures again before it fails, because the first run may include loading classes. */
    private static void run(FuzzTarget target, byte[] input) throws Exception {
        if (allocatedBytes(target, input) > MAX_ALLOCATED_BYTES) {
            long allocated = allocatedBytes(target, input);
            Assertions.assertTrue(
                    allocated <= MAX_ALLOCATED_BYTES, input.length + " bytes of input allocated " + allocated);
        }
    }

    private static long allocatedBytes(FuzzTarget target, byte[] input) throws Exception {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        target.parse(input);
        return threads.getCurrentThreadAllocatedBytes() - before;
    }
}
