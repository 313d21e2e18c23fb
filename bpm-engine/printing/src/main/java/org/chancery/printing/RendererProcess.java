package org.chancery.printing;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.chancery.printing.PrintException.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Typesets pages in a child JVM, one at a time. CSS can make a layout engine loop or allocate without limit, and only a
 * process can be stopped safely. The child starts with the first page and ends when it is idle. Thread-safe.
 */
public final class RendererProcess implements AutoCloseable {

    private static final Duration TIME_LIMIT = Duration.ofSeconds(40);
    private static final Duration MAX_WAIT = Duration.ofSeconds(45);
    private static final Duration MAX_IDLE = Duration.ofMinutes(10);
    private static final int HEAP_MEGABYTES = 256;
    /** How often the PDF library holds a font in memory, at the worst moment. */
    private static final int FONT_COPIES = 6;

    private static final List<String> JVM_OPTIONS = List.of(
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:-UsePerfData",
            "-Xlog:disable",
            "-Djava.awt.headless=true",
            "-Dorg.apache.commons.logging.LogFactory=org.apache.commons.logging.impl.LogFactoryImpl",
            "-Dorg.apache.commons.logging.Log=org.apache.commons.logging.impl.NoOpLog");
    private static final Set<String> INHERITED_VARIABLES =
            Set.of("PATH", "LANG", "LC_ALL", "HOME", "TMPDIR", "TEMP", "SystemRoot", "LD_LIBRARY_PATH");
    private static final ObjectInputFilter MESSAGES = ObjectInputFilter.Config.createFilter(
            "maxdepth=4;maxarray=20000000;org.chancery.printing.PrintJob;org.chancery.printing.Printed*;"
                    + "org.chancery.printing.RendererProcess$Failure;org.chancery.printing.PrintException$Reason;"
                    + "java.lang.Enum;!*");

    private record Failure(Reason reason, String detail) implements Serializable {}

    private final FontSet fonts;
    private final Duration timeLimit;
    private final Semaphore permit = new Semaphore(1, true);
    private volatile @Nullable Process child;
    /** Stops the child when it completes. */
    private CompletableFuture<Boolean> watchdog = new CompletableFuture<>();

    public RendererProcess(FontSet fonts) {
        this(fonts, TIME_LIMIT);
    }

    RendererProcess(FontSet fonts, Duration timeLimit) {
        this.fonts = fonts;
        this.timeLimit = timeLimit;
    }

    /** @throws PrintException if a character is missing, the page exceeds a limit, or others wait too long */
    public PrintedDocument render(PrintJob job) {
        try {
            if (!permit.tryAcquire(MAX_WAIT.toSeconds(), TimeUnit.SECONDS)) {
                throw new PrintException(Reason.BUSY, "");
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new PrintException(Reason.BUSY, "");
        }
        try {
            Object answer = exchange(job);
            if (answer instanceof Failure failure) {
                throw new PrintException(failure.reason(), failure.detail());
            }
            return (PrintedDocument) answer;
        } finally {
            permit.release();
        }
    }

    private Object exchange(PrintJob job) {
        Process process = child;
        try {
            if (!watchdog.cancel(false) || process == null || !process.isAlive()) {
                process = start();
            }
            stopAfter(process, timeLimit);
            write(process.getOutputStream(), job);
            Object answer = read(process.getInputStream());
            if (answer instanceof Failure(Reason reason, String detail) && reason == Reason.TOO_LARGE) {
                close(); // it may have run out of memory anywhere
            } else if (watchdog.cancel(false)) {
                stopAfter(process, MAX_IDLE);
            }
            return answer;
        } catch (IOException | ClassNotFoundException e) {
            close();
            return watchdog.cancel(false)
                    ? new Failure(Reason.FAILED, e.toString())
                    : new Failure(Reason.TOO_LARGE, "");
        }
    }

    private void stopAfter(Process process, Duration delay) {
        watchdog = new CompletableFuture<Boolean>().completeOnTimeout(true, delay.toMillis(), TimeUnit.MILLISECONDS);
        watchdog.thenRun(process::destroyForcibly);
    }

    private Process start() throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(JVM_OPTIONS);
        long fontBytes = fonts.fallbacks().stream()
                .mapToLong(file -> file.toFile().length())
                .sum();
        command.add("-Xmx" + (HEAP_MEGABYTES + FONT_COPIES * (fontBytes >> 20)) + "m");
        command.add("-Djava.io.tmpdir=" + System.getProperty("java.io.tmpdir"));
        command.add(RendererProcess.class.getName());
        fonts.fallbacks().forEach(file -> command.add(file.toString()));
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().keySet().retainAll(INHERITED_VARIABLES); // the others may be secrets
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        Process started = builder.start();
        child = started;
        return started;
    }

    @Override
    public void close() {
        Process process = child;
        child = null;
        if (process != null) {
            process.destroyForcibly();
        }
    }

    /** The child: answers each job on its input. The arguments are the fallback fonts. */
    public static void main(String[] arguments) throws IOException, ClassNotFoundException {
        OutputStream answers = new BufferedOutputStream(System.out);
        System.setOut(System.err);
        ProcessHandle.current()
                .parent()
                .ifPresent(
                        node -> node.onExit().thenRun(() -> Runtime.getRuntime().halt(1)));
        InputStream jobs = new BufferedInputStream(System.in);
        PdfRenderer renderer =
                new PdfRenderer(new FontSet(Stream.of(arguments).map(Path::of).toList()));
        while (true) { // ends with an exception when the input is closed
            write(answers, answer(renderer, (PrintJob) read(jobs)));
        }
    }

    private static Object answer(PdfRenderer renderer, PrintJob job) {
        try {
            return renderer.render(job);
        } catch (PrintException e) {
            return new Failure(e.reason(), e.detail());
        } catch (OutOfMemoryError | StackOverflowError e) {
            return new Failure(Reason.TOO_LARGE, "");
        } catch (IOException | RuntimeException | LinkageError | InternalError e) {
            return new Failure(Reason.FAILED, e.getClass().getName()); // its message may quote the page
        }
    }

    private static void write(OutputStream out, Object message) throws IOException {
        ObjectOutputStream objects = new ObjectOutputStream(out);
        objects.writeObject(message);
        objects.flush();
    }

    private static Object read(InputStream in) throws IOException, ClassNotFoundException {
        ObjectInputStream objects = new ObjectInputStream(in);
        objects.setObjectInputFilter(MESSAGES);
        return objects.readObject();
    }
}
