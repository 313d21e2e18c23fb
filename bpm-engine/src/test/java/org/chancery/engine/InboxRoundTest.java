package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.casework.Workbench.AMR_LI;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.chancery.engine.Inboxes.Filter;
import org.chancery.engine.Inboxes.Whose;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.inbox.InboxDesk;
import org.chancery.engine.model.DeployedFiles;
import org.chancery.ledger.Ledger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;

/** The leader's rounds share one thread: the inbox's reading must not keep escalations and notices waiting. */
class InboxRoundTest {

    private static final Filter ALL = Filter.of(Whose.GROUPS);

    private static LicenceNode node;
    private static Engine engine;

    @BeforeAll
    static void start(@TempDir Path folder) {
        node = new LicenceNode(folder);
        engine = node.start(node.keys, ListedPermits.bundle());
    }

    @AfterAll
    static void stop() {
        engine.close();
    }

    /** One that only reads, and has read all there is. */
    private static InboxDesk desk(Runnable beforeEachRecord) {
        ProcessEngine operaton = ((EngineNode) engine).processEngine();
        Ledger watched = (Ledger) Proxy.newProxyInstance(
                Ledger.class.getClassLoader(), new Class<?>[] {Ledger.class}, (proxy, method, args) -> {
                    if (method.getName().equals("leaf")) {
                        beforeEachRecord.run();
                    }
                    return method.invoke(node.ledger, args);
                });
        Transactions transactions =
                new Transactions((ProcessEngineConfigurationImpl) operaton.getProcessEngineConfiguration());
        DeployedFiles files = new DeployedFiles(operaton.getRepositoryService());
        InboxDesk desk =
                new InboxDesk(operaton, transactions, watched, node.keys, files, null, null, null, Clock.systemUTC());
        desk.ids(AMR_LI, ALL);
        return desk;
    }

    private static String newTask(String district) {
        return ListedPermits.task(engine, AMR_LI, ListedPermits.file(engine, district, "new", Map.of()));
    }

    @Test
    void aRoundDoesNotWaitForAClerkWhoIsReading() {
        CompletableFuture<Boolean> reading = new CompletableFuture<>();
        CompletableFuture<Boolean> goOn = new CompletableFuture<>();
        InboxDesk desk = desk(() -> {
            reading.complete(true);
            goOn.join();
        });
        String task = newTask("31");

        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            Future<Set<String>> listed = threads.submit(() -> desk.ids(AMR_LI, ALL.in("31")));
            try {
                assertThat(reading).succeedsWithin(LicenceNode.PATIENCE);
                assertThat(threads.submit(desk::prepare)).succeedsWithin(LicenceNode.PATIENCE);
            } finally {
                goOn.complete(true);
            }
            assertThat(listed).succeedsWithin(LicenceNode.PATIENCE).isEqualTo(Set.of(task));
        }
    }

    /** As a standby that comes to lead, at which nobody has looked for a while. */
    @Test
    void aRoundWhoseSecondIsOverLeavesRecordsToWhoeverAsksNext() {
        AtomicInteger opened = new AtomicInteger();
        InboxDesk desk = desk(() -> {
            if (opened.incrementAndGet() == 1) {
                new CompletableFuture<Boolean>()
                        .completeOnTimeout(true, 1_100, TimeUnit.MILLISECONDS)
                        .join();
            }
        });
        String first = newTask("32");
        int records = 520;
        for (int at = 0; at < records; at++) {
            engine.workplace().inboxes().openNext(AMR_LI, at % 2 == 0);
        }
        String last = newTask("32");

        desk.prepare();
        assertThat(opened).hasValueBetween(1, records - 1);
        assertThat(desk.ids(AMR_LI, ALL.in("32"))).containsExactlyInAnyOrder(first, last);
    }
}
