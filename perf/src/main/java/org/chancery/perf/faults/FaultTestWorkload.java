package org.chancery.perf.faults;

import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.chancery.perf.history.CaseTaskModel.Action;
import org.chancery.perf.history.CaseTaskModel.Call;
import org.chancery.perf.history.HistoryOperation;

/**
 * Clients that submit cases and claim, release, complete and read each other's tasks. Each uses one node, and switches
 * to the next after a timeout or rejection.
 */
final class FaultTestWorkload implements AutoCloseable {

    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(20);
    private static final long RETRY_TIMEOUT_SECONDS = 120;

    /** The number of cases shared by all clients, and the operations on each before it is replaced. */
    private static final int OPEN_CASES = 6;

    private static final int OPERATIONS_PER_CASE = 14;

    /** The task actions, repeated according to their relative frequency. */
    private static final List<Action> ACTION_MIX = List.of(
            Action.CLAIM,
            Action.CLAIM,
            Action.CLAIM,
            Action.RELEASE,
            Action.COMPLETE,
            Action.COMPLETE,
            Action.READ,
            Action.READ,
            Action.READ);

    private final MultiProcessCluster cluster;
    private final RequestTracker requests;
    private final ClientCallLog callLog;
    private final int maxThinkMillis;
    private final List<Thread> threads = new ArrayList<>();
    private final List<ContendedCase> cases = new CopyOnWriteArrayList<>();
    private final List<ContendedCase> open = new CopyOnWriteArrayList<>();
    private final Map<String, Integer> errorCounts = new ConcurrentHashMap<>();
    private final Map<String, Integer> completions = new ConcurrentHashMap<>();
    private volatile boolean stopped;
    private volatile String failure = "";

    /** @param maxThinkMillis the maximum think time between actions */
    FaultTestWorkload(
            MultiProcessCluster cluster,
            int count,
            int maxThinkMillis,
            long seed,
            RequestTracker requests,
            ClientCallLog callLog) {
        this.requests = requests;
        this.cluster = cluster;
        this.callLog = callLog;
        this.maxThinkMillis = maxThinkMillis;
        for (int i = 0; i < count; i++) {
            Client client = new Client(i, new Random(seed + i));
            threads.add(Thread.ofPlatform().name("client-" + i).start(client::run));
        }
    }

    /** One client. */
    private final class Client {

        private final String name;
        private final Random random;
        private int node;
        private int submitted;

        Client(int number, Random random) {
            this.name = "clerk-" + number;
            this.random = random;
            this.node = number % MultiProcessCluster.NODES;
        }

        void run() {
            try {
                while (!stopped) {
                    ContendedCase[] candidates = open.toArray(ContendedCase[]::new);
                    if (candidates.length < OPEN_CASES) {
                        submit();
                    } else {
                        performRandomAction(candidates[random.nextInt(candidates.length)]);
                    }
                    Thread.sleep(random.nextInt(maxThinkMillis));
                }
            } catch (IOException | InterruptedException | RuntimeException e) {
                failure = name + " gave up: " + e;
            }
        }

        private void submit() throws IOException, InterruptedException {
            ContendedCase newCase = new ContendedCase(name + "-" + submitted++);
            callLog.recordRequested(newCase.key());
            cases.add(newCase);
            String number = retry(() -> requests.execute(
                    () -> sendAndRecord(newCase, new Call(Action.APPLY, ""), "apply " + newCase.key())));
            callLog.recordStarted(newCase.key(), number);
            newCase.markSubmitted(number, retry(() -> findTask(number)));
            open.add(newCase);
        }

        /** Finds a case's task. A lagging node, or one that has not started the shard, may not know it yet. */
        private Optional<String> findTask(String number) {
            if (!cluster.shards().contains(ContendedCase.shardOf(number))) {
                return Optional.empty();
            }
            return requests.execute(() -> send("task " + number)).filter(id -> !id.isEmpty());
        }

        private void performRandomAction(ContendedCase sharedCase) {
            Action action = ACTION_MIX.get(random.nextInt(ACTION_MIX.size()));
            String request = action.name().toLowerCase(Locale.ROOT) + " " + sharedCase.task() + " " + name;
            Optional<String> response =
                    requests.execute(() -> sendAndRecord(sharedCase, new Call(action, name), request));
            if (action == Action.COMPLETE && response.filter("ok"::equals).isPresent()) {
                callLog.recordCompleted(sharedCase.number());
                completions.merge(ContendedCase.shardOf(sharedCase.number()), 1, Integer::sum);
            }
            if (sharedCase.operationCount() >= OPERATIONS_PER_CASE) {
                open.remove(sharedCase);
            }
        }

        /**
         * Sends once and records the outcome. Rejected calls had no effect and failed reads carry no information, so
         * neither is recorded.
         */
        private NodeResponse sendAndRecord(ContendedCase sharedCase, Call call, String request) {
            long called = System.nanoTime();
            NodeResponse response = send(request);
            if (response.isSuccess()) {
                sharedCase.add(
                        new HistoryOperation<>(name, call, Optional.of(response.text()), called, System.nanoTime()));
            }
            if (response.kind() == NodeResponse.Kind.UNKNOWN && call.action() != Action.READ) {
                sharedCase.add(HistoryOperation.unknown(name, call, called));
            }
            return response;
        }

        /** Sends a request, and switches to the next node if it fails. */
        private NodeResponse send(String request) {
            NodeResponse response;
            try {
                response = cluster.send(node, request, RESPONSE_TIMEOUT);
            } catch (ConnectException dead) {
                response = new NodeResponse(NodeResponse.Kind.REJECTED, "connection refused");
            } catch (IOException e) {
                response = new NodeResponse(NodeResponse.Kind.UNKNOWN, "no response");
            }
            if (!response.isSuccess()) {
                node = (node + 1) % MultiProcessCluster.NODES;
                errorCounts.merge(response.text().replaceAll(".*\\$|:.*", ""), 1, Integer::sum);
            }
            return response;
        }
    }

    private static String retry(Supplier<Optional<String>> attempt) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(RETRY_TIMEOUT_SECONDS);
        while (System.nanoTime() < deadline) {
            Optional<String> response = attempt.get();
            if (response.isPresent()) {
                return response.get();
            }
            Thread.sleep(20);
        }
        throw new IOException("no case could be submitted for " + RETRY_TIMEOUT_SECONDS + " s");
    }

    /** Returns the number of failed attempts, by error type. */
    Map<String, Integer> errorCounts() {
        return errorCounts;
    }

    /** Returns all submitted cases. */
    List<ContendedCase> cases() {
        return cases;
    }

    /** Returns the number of acknowledged completions. */
    int completions() {
        return completions.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** Returns the number of acknowledged completions, by shard. */
    Map<String, Integer> completionsByShard() {
        return new TreeMap<>(completions);
    }

    /** Returns why a client gave up; empty if none did. */
    String failure() {
        return failure;
    }

    /** Stops the clients after their current action. */
    @Override
    public void close() throws InterruptedException {
        stopped = true;
        for (Thread client : threads) {
            client.join();
        }
    }
}
