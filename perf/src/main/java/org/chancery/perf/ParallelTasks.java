package org.chancery.perf;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/** Runs the clients of a benchmark. */
public final class ParallelTasks {

    private ParallelTasks() {}

    /** One of several tasks, which are numbered from 0. */
    public interface Task<T> {
        T run(int index) throws Exception;
    }

    /**
     * Runs all tasks on a new pool of platform threads, and returns their results in order.
     *
     * @throws IllegalStateException after all have ended, if one failed
     */
    public static <T> List<T> run(int threads, int count, Task<T> task) throws InterruptedException {
        try (ExecutorService pool = Executors.newFixedThreadPool(threads)) {
            List<Future<T>> futures = IntStream.range(0, count)
                    .mapToObj(index -> pool.submit(() -> task.run(index)))
                    .toList();
            List<T> results = new ArrayList<>();
            for (Future<T> future : futures) {
                results.add(future.get());
            }
            return results;
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        }
    }
}
