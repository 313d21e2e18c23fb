package org.chancery.features.registers.console;

import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Function;
import org.chancery.console.search.TextIndex;
import org.chancery.features.registers.RegisterService;
import org.chancery.features.registers.RegisterService.Changes;
import org.chancery.features.registers.RegisterService.Entry;

/**
 * Keeps an open register's latest notices in memory, and follows its change feed before each search. Thread-safe.
 */
final class NoticeIndex {

    private static final int MAX_CLOSEST = 10;
    private static final Comparator<Notice> NEWEST_FIRST =
            Comparator.comparing(Notice::changedAt).thenComparing(Notice::key).reversed();

    /**
     * @param exact whether the notices contain every word and are the newest first; otherwise the closest is first
     * @param complete whether the index has all of the register's entries
     */
    record Results(List<Notice> notices, boolean exact, boolean complete) {}

    private final RegisterService registers;
    private final String register;
    private final ZoneId zone;
    private final int capacity;
    private final Function<Entry, String> searchableText;
    private final TextIndex text = new TextIndex();
    private final Map<String, Notice> byKey = new HashMap<>();
    private final TreeSet<Notice> byTime = new TreeSet<>(NEWEST_FIRST);

    /** The latest versions that do not apply yet, by key. */
    private final Map<String, Entry> upcoming = new HashMap<>();

    private String position = "";
    private LocalDate day = LocalDate.MIN;
    private boolean complete = true;

    NoticeIndex(
            RegisterService registers,
            String register,
            ZoneId zone,
            int capacity,
            Function<Entry, String> searchableText) {
        this.registers = registers;
        this.register = register;
        this.zone = zone;
        this.capacity = capacity;
        this.searchableText = searchableText;
    }

    /** @param words empty for all notices */
    synchronized Results search(String words, LocalDate today) {
        catchUp(today);
        if (words.isEmpty()) {
            return new Results(List.copyOf(byTime), true, complete);
        }
        List<Notice> exact = text.findAll(words).stream()
                .map(byKey::get)
                .sorted(NEWEST_FIRST)
                .toList();
        return exact.isEmpty()
                ? new Results(
                        text.findBest(words, MAX_CLOSEST).stream()
                                .map(byKey::get)
                                .toList(),
                        false,
                        complete)
                : new Results(exact, true, complete);
    }

    private void catchUp(LocalDate today) {
        if (!today.equals(day)) {
            List.copyOf(upcoming.values()).forEach(latest -> update(latest, today));
            day = today;
        }
        Changes changes;
        do {
            changes = registers.publicChanges(register, position);
            changes.entries().forEach(latest -> update(latest, today));
            position = changes.position();
        } while (!changes.entries().isEmpty());
    }

    private void update(Entry latest, LocalDate today) {
        Notice notice = Notice.of(registers, register, latest, today, zone);
        if (!latest.validFrom().isAfter(today)) {
            upcoming.remove(latest.key());
        } else {
            upcoming.put(latest.key(), latest);
        }
        Notice replaced = byKey.put(notice.key(), notice);
        if (replaced != null) {
            byTime.remove(replaced);
        }
        byTime.add(notice);
        text.put(notice.key(), "", searchableText.apply(notice.entry()));
        if (byTime.size() > capacity) {
            String oldest = byTime.removeLast().key();
            byKey.remove(oldest);
            text.remove(oldest);
            complete = false;
        }
    }
}
