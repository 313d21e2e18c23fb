package org.chancery.perf.cluster;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.chancery.perf.gate.P01Load;

/** A fixed set of clients, the same for every system. Each repeatedly submits a case and completes it. */
final class People {

    /** Keeps company names unique across all clients. */
    private static final AtomicLong SERIAL = new AtomicLong();

    private final List<Seat> seats;
    private final String finding;

    /** The node and division of one client. */
    record Seat(int node, String division) {}

    /** Creates clients that are spread over the nodes and find their tasks in the inbox. */
    People(int clients) {
        this.seats = IntStream.range(0, clients)
                .mapToObj(i -> new Seat(i, P01Load.DIVISION))
                .toList();
        this.finding = Act.FIND.word();
    }

    /** Creates clients that find their tasks by case, so that each stays within its shard. */
    People(List<Seat> seats) {
        this.seats = seats;
        this.finding = "find-in-case";
    }

    static long nextSerial() {
        return SERIAL.incrementAndGet();
    }

    /** Runs the clients against a system for the given time, then lets them finish their current cases. */
    Tally.Block work(Side side, int seconds, Tally tally) throws IOException, InterruptedException {
        double before = side.processorSeconds();
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        List<Client> all = new ArrayList<>();
        try (ExecutorService pool = Executors.newFixedThreadPool(seats.size())) {
            List<Future<?>> working = new ArrayList<>();
            for (int i = 0; i < seats.size(); i++) {
                Client client = new Client(i, side, end, tally);
                all.add(client);
                working.add(pool.submit(client::work));
            }
            for (Future<?> client : working) {
                client.get();
            }
        } catch (ExecutionException e) {
            throw new IOException(e.getCause().getMessage(), e.getCause());
        }
        side.settle();
        return new Tally.Block(
                all.stream().mapToLong(client -> client.inTime).sum(),
                seconds,
                all.stream().mapToLong(client -> client.done).sum(),
                side.processorSeconds() - before);
    }

    /** One client, on its own thread. */
    private final class Client {

        private final int number;
        private final Side side;
        private final long end;
        private final Tally tally;
        private long done;
        private long inTime;

        Client(int number, Side side, long end, Tally tally) {
            this.number = number;
            this.side = side;
            this.end = end;
            this.tally = tally;
        }

        /** @return always null; the return type makes this a Callable, which may throw */
        Void work() throws IOException {
            do { // at least one case, even if the machine stalled for the whole of a short block
                long own = nextSerial();
                String filed = ask(Act.FILE, own + " " + seats.get(number).division());
                for (int step = 0; step < P01Load.TASKS; step++) {
                    String task = ask(Act.FIND, step + " " + filed);
                    ask(Act.CLAIM, step + " " + task);
                    ask(Act.COMPLETE, step + " " + task + " " + own);
                }
            } while (System.nanoTime() < end);
            return null;
        }

        private String ask(Act act, String about) throws IOException {
            long asked = System.nanoTime();
            String word = act == Act.FIND ? finding : act.word();
            String answer = side.ask(seats.get(number).node(), word + " " + number + " " + about);
            long answered = System.nanoTime();
            done += act.isTransition() ? 1 : 0;
            if (answered <= end) {
                inTime += act.isTransition() ? 1 : 0;
                tally.latencies(act).add(answered - asked);
            }
            return answer;
        }
    }
}
