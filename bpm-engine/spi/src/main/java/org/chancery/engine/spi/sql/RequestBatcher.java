package org.chancery.engine.spi.sql;

import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Lets concurrent callers share one ledger record (group commit). One caller at a time sends what has queued up, so it has
 * no thread, and a lone request does not wait. Thread-safe.
 *
 * @param <T> a request
 * @param <R> its result
 */
public final class RequestBatcher<T, R> {

    private final int maxSize;
    private final Function<List<T>, List<R>> sender;
    private final Queue<Queued<T, R>> queue = new ConcurrentLinkedQueue<>();
    private final Lock lock = new ReentrantLock();
    private final Condition sent = lock.newCondition();

    /** Whether a caller is sending a batch. Guarded by the lock. */
    private boolean sending;

    private record Queued<T, R>(T request, CompletableFuture<R> result) {}

    /** @param sender returns one result for each request, in order. If it throws, every caller in the batch gets that error. */
    public RequestBatcher(int maxSize, Function<List<T>, List<R>> sender) {
        this.maxSize = maxSize;
        this.sender = sender;
    }

    /** Waits until the request has been sent. */
    public R submit(T request) {
        return submitAll(List.of(request)).getFirst();
    }

    /** Waits until the requests have been sent, perhaps in several batches. */
    public List<R> submitAll(List<T> requests) {
        List<Queued<T, R>> own = requests.stream()
                .map(request -> new Queued<T, R>(request, new CompletableFuture<>()))
                .toList();
        queue.addAll(own);
        own.forEach(this::sendUntilDone);
        try {
            return own.stream().map(queued -> queued.result().join()).toList();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure : e;
        }
    }

    private void sendUntilDone(Queued<T, R> own) {
        while (awaitTurn(own)) {
            try {
                send(Stream.generate(queue::poll)
                        .limit(maxSize)
                        .takeWhile(Objects::nonNull)
                        .toList());
            } finally {
                endTurn();
            }
        }
    }

    /** Returns false as soon as the request is done, so that its caller does not also wait for the next batch. */
    private boolean awaitTurn(Queued<T, R> own) {
        lock.lock();
        try {
            while (sending && !own.result().isDone()) {
                sent.awaitUninterruptibly();
            }
            if (own.result().isDone()) {
                return false;
            }
            sending = true;
            return true;
        } finally {
            lock.unlock();
        }
    }

    private void endTurn() {
        lock.lock();
        try {
            sending = false;
            sent.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void send(List<Queued<T, R>> batch) {
        try {
            List<R> results = sender.apply(batch.stream().map(Queued::request).toList());
            for (int i = 0; i < batch.size(); i++) {
                batch.get(i).result().complete(results.get(i));
            }
        } catch (RuntimeException | Error e) { // no caller may be left waiting
            batch.forEach(queued -> queued.result().completeExceptionally(e));
        }
    }
}
