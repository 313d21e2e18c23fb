package org.chancery.perf.portal;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.chancery.perf.MachineInfo;
import org.chancery.perf.cluster.ConsoleProcess;
import org.chancery.perf.faults.ChildJvms;

/** Requests the portal's pages from a node with a 600 MB heap, and compares its live heap after each round. */
public final class PortalBench {

    private static final int HEAP_MEGABYTES = 600;
    private static final int CLIENTS = 8;
    private static final int MIN_PAGES_PER_SECOND = 1_000;
    private static final int MAX_HEAP_GROWTH_MEGABYTES = 5;
    private static final Duration WARM_UP = Duration.ofSeconds(40);

    private static final List<String> PAGES = List.of(
            "/services",
            "/services?q=register+company",
            "/services/est",
            "/services/land-mortgage",
            "/track",
            "/check",
            "/transparency",
            "/transparency/performance");

    private PortalBench() {}

    /** Returns the targets that were missed. */
    public static List<String> run(Path directory, Duration round, int rounds) throws Exception {
        System.out.println(MachineInfo.describe(directory));
        Path jar = Path.of(System.getProperty("chancery.bench.application"));
        try (ConsoleProcess node = new ConsoleProcess(
                jar, directory.resolve("data"), "bench.example/portal", HEAP_MEGABYTES, ChildJvms.NODE_OPTIONS)) {
            node.awaitReady();
            load(node.baseUrl(), WARM_UP);
            long heapBefore = node.heapMegabytes();
            long heap = heapBefore;
            List<String> missed = new ArrayList<>();
            System.out.printf("live heap after the warm-up: %d MB%n", heapBefore);
            for (int number = 1; number <= rounds; number++) {
                long rate = load(node.baseUrl(), round) / round.toSeconds();
                heap = node.heapMegabytes();
                System.out.printf("round %d: %d pages/s, live heap %d MB%n", number, rate, heap);
                if (rate < MIN_PAGES_PER_SECOND) {
                    missed.add(MIN_PAGES_PER_SECOND + " pages/s in round " + number);
                }
            }
            if (heap - heapBefore > MAX_HEAP_GROWTH_MEGABYTES) {
                missed.add("a flat heap");
            }
            return missed;
        }
    }

    /** Returns the number of pages served. */
    private static long load(String site, Duration duration) throws Exception {
        long end = System.nanoTime() + duration.toNanos();
        try (ExecutorService clients = Executors.newFixedThreadPool(CLIENTS)) {
            long pages = 0;
            for (Future<Long> client :
                    clients.invokeAll(Collections.<Callable<Long>>nCopies(CLIENTS, () -> browse(site, end)))) {
                pages += client.get();
            }
            return pages;
        }
    }

    /** Sends no cookies, so every request is a new visitor's. */
    private static long browse(String site, long end) throws IOException {
        long pages = 0;
        for (; System.nanoTime() < end; pages++) {
            String path = PAGES.get((int) (pages % PAGES.size()));
            URLConnection request = URI.create(site + path).toURL().openConnection();
            request.setRequestProperty("Accept-Language", pages / PAGES.size() % 2 == 0 ? "zh-CN" : "en");
            try (InputStream body = request.getInputStream()) { // throws for an error status
                if (!new String(body.readAllBytes(), StandardCharsets.UTF_8).endsWith("</html>")) {
                    throw new IOException("incomplete page: " + path);
                }
            }
        }
        return pages;
    }
}
