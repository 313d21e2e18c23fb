package org.chancery.features.accounts.console;

import static org.chancery.features.accounts.BookService.VISITOR;

import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.chancery.features.accounts.BookService.DeployedBook;
import org.chancery.features.accounts.BookService.Transfer;

/**
 * Keeps a summary of each published book, so that visitors cannot make the node add up transfers at will. An import
 * may be backdated, so a summary is rebuilt from the whole journal. It is then reused for {@link #REUSE_FACTOR} times as
 * long as that took, and while another request rebuilds it. Thread-safe.
 */
final class SpendingSummaryCache {

    static final int MAX_SEARCHED = 50_000;

    private static final int REUSE_FACTOR = 20;

    /** @param expiresAt as in {@link System#nanoTime}, because the engine's clock may stand still */
    private record Cached(SpendingSummary summary, long expiresAt) {}

    private final BookContext context;
    private final Map<String, Cached> summaries = new ConcurrentHashMap<>();
    private final ReentrantLock building = new ReentrantLock();

    SpendingSummaryCache(BookContext context) {
        this.context = context;
    }

    /** @throws org.chancery.engine.api.EngineException.NotFound unless the book is published */
    SpendingSummary get(String name, LocalDate today) {
        DeployedBook deployed = context.books().get(VISITOR, name);
        if (!summaries.containsKey(name)) {
            building.lock();
        } else if (!building.tryLock()) {
            return summaries.get(name).summary();
        }
        try {
            Cached cached = summaries.get(name);
            long start = System.nanoTime();
            if (cached == null || start - cached.expiresAt() > 0) {
                SpendingSummary summary = build(deployed, today);
                long end = System.nanoTime();
                cached = new Cached(summary, end + REUSE_FACTOR * (end - start));
                summaries.put(name, cached);
            }
            return cached.summary();
        } finally {
            building.unlock();
        }
    }

    private SpendingSummary build(DeployedBook deployed, LocalDate today) {
        String name = deployed.book().name();
        BookFormatter chinese = new BookFormatter(context, VISITOR, deployed, Locale.SIMPLIFIED_CHINESE);
        BookFormatter english = new BookFormatter(context, VISITOR, deployed, Locale.ENGLISH);
        // The iterator of a flattened stream holds one page at a time.
        Stream<Transfer> journal = Stream.iterate(
                        context.books().journal(VISITOR, name, ""),
                        page -> !page.isEmpty(),
                        page -> context.books()
                                .journal(VISITOR, name, page.getLast().position()))
                .flatMap(List::stream);
        return new SpendingSummary(
                deployed.book(),
                journal::iterator,
                context.time().zone(),
                today,
                account -> chinese.label(account) + " " + english.label(account),
                MAX_SEARCHED);
    }
}
