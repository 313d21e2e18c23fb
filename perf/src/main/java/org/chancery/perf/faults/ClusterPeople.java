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
import org.chancery.perf.history.CaseTask.Act;
import org.chancery.perf.history.CaseTask.Call;
import org.chancery.perf.history.Operation;

/**
 * Clients that submit cases and claim, release, complete and read each other's tasks. Each uses one node, and switches
 * to the next after a timeout or rejection.
 */
final class ClusterPeople implements AutoCloseable {

    private static final Duration ANSWER = Duration.ofSeconds(20);
    private static final long PATIENCE_SECONDS = 120;

    /** The number of cases shared by all clients, and the operations on each before it is replaced. */
    private static final int OPEN = 6;

    private static final int ACTS = 14;

    /** The task actions, repeated according to their relative frequency. */
    private static final List<Act> HABITS = List.of(
            Act.CLAIM, Act.CLAIM, Act.CLAIM, Act.RELEASE, Act.COMPLETE, Act.COMPLETE, Act.LOOK, Act.LOOK, Act.LOOK);

    private final VictimCluster cluster;
    private final Requests requests;
    private final Notebook notebook;
    private final int thinkingMillis;
    private final List<Thread> people = new ArrayList<>();
    private final List<SharedCase> cases = new CopyOnWriteArrayList<>();
    private final List<SharedCase> open = new CopyOnWriteArrayList<>();
    private final Map<String, Integer> refusals = new ConcurrentHashMap<>();
    private final Map<String, Integer> done = new ConcurrentHashMap<>();
    private volatile boolean stopped;
    private volatile String failure = "";

    /** @param thinkingMillis the maximum think time between actions */
    ClusterPeople(
            VictimCluster cluster, int count, int thinkingMillis, long seed, Requests requests, Notebook notebook) {
        this.requests = requests;
        this.cluster = cluster;
        this.notebook = notebook;
        this.thinkingMillis = thinkingMillis;
        for (int i = 0; i < count; i++) {
            Person person = new Person(i, new Random(seed + i));
            people.add(Thread.ofPlatform().name("person-" + i).start(person::work));
        }
    }

    /** One client. */
    private final class Person {

        private final String name;
        private final Random random;
        private int node;
        private int filed;

        Person(int number, Random random) {
            this.name = "clerk-" + number;
            this.random = random;
            this.node = number % VictimCluster.NODES;
        }

        void work() {
            try {
                while (!stopped) {
                    SharedCase[] now = open.toArray(SharedCase[]::new);
                    if (now.length < OPEN) {
                        file();
                    } else {
                        act(now[random.nextInt(now.length)]);
                    }
                    TimeUnit.MILLISECONDS.sleep(random.nextInt(thinkingMillis));
                }
            } catch (IOException | InterruptedException | RuntimeException e) {
                failure = name + " gave up: " + e;
            }
        }

        private void file() throws IOException, InterruptedException {
            SharedCase filing = new SharedCase(name + "-" + filed++);
            notebook.asked(filing.key());
            cases.add(filing);
            String number =
                    insist(() -> requests.make(() -> ask(filing, new Call(Act.APPLY, ""), "apply " + filing.key())));
            notebook.started(filing.key(), number);
            filing.filed(number, insist(() -> task(number)));
            open.add(filing);
        }

        /** Finds a case's task. A lagging node, or one that has not started the shard, may not know it yet. */
        private Optional<String> task(String number) {
            if (!cluster.shards().contains(SharedCase.shardOf(number))) {
                return Optional.empty();
            }
            return requests.make(() -> ask("task " + number)).filter(id -> !id.isEmpty());
        }

        private void act(SharedCase at) {
            Act act = HABITS.get(random.nextInt(HABITS.size()));
            String question = act.name().toLowerCase(Locale.ROOT) + " " + at.task() + " " + name;
            Optional<String> answer = requests.make(() -> ask(at, new Call(act, name), question));
            if (act == Act.COMPLETE && answer.filter("ok"::equals).isPresent()) {
                notebook.completed(at.number());
                done.merge(SharedCase.shardOf(at.number()), 1, Integer::sum);
            }
            if (at.acts() >= ACTS) {
                open.remove(at);
            }
        }

        /**
         * Sends once and records the outcome. Rejected calls had no effect and failed reads carry no information, so
         * neither is recorded.
         */
        private Answer ask(SharedCase about, Call call, String question) {
            long called = System.nanoTime();
            Answer answer = ask(question);
            if (answer.kind() == Answer.Kind.TOLD) {
                about.add(new Operation<>(name, call, Optional.of(answer.text()), called, System.nanoTime()));
            }
            if (answer.kind() == Answer.Kind.UNKNOWN && call.act() != Act.LOOK) {
                about.add(Operation.unknown(name, call, called));
            }
            return answer;
        }

        /** Sends a request, and switches to the next node if it fails. */
        private Answer ask(String question) {
            Answer answer;
            try {
                answer = cluster.ask(node, question, ANSWER);
            } catch (ConnectException dead) {
                answer = new Answer(Answer.Kind.REFUSED, "dead");
            } catch (IOException away) {
                answer = new Answer(Answer.Kind.UNKNOWN, "silent");
            }
            if (answer.kind() != Answer.Kind.TOLD) {
                node = (node + 1) % VictimCluster.NODES;
                refusals.merge(answer.text().replaceAll(".*\\$|:.*", ""), 1, Integer::sum);
            }
            return answer;
        }
    }

    private static String insist(Supplier<Optional<String>> attempt) throws IOException, InterruptedException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        while (System.nanoTime() < end) {
            Optional<String> answer = attempt.get();
            if (answer.isPresent()) {
                return answer.get();
            }
            TimeUnit.MILLISECONDS.sleep(20);
        }
        throw new IOException("nothing could be filed for " + PATIENCE_SECONDS + " s");
    }

    /** Returns the number of failed attempts, by error type. */
    Map<String, Integer> refusals() {
        return refusals;
    }

    /** Returns all submitted cases. */
    List<SharedCase> cases() {
        return cases;
    }

    /** Returns the number of acknowledged completions. */
    int done() {
        return done.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** Returns the number of acknowledged completions, by shard. */
    Map<String, Integer> doneByShard() {
        return new TreeMap<>(done);
    }

    /** Returns why a client gave up; empty if none did. */
    String failure() {
        return failure;
    }

    /** Stops the clients after their current action. */
    @Override
    public void close() throws InterruptedException {
        stopped = true;
        for (Thread person : people) {
            person.join();
        }
    }
}
