package org.chancery.engine.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import org.chancery.engine.Inboxes.Condition;
import org.chancery.engine.Inboxes.Filter;
import org.chancery.engine.Inboxes.Row;
import org.chancery.engine.Inboxes.Sort;
import org.chancery.engine.Inboxes.Urgency;
import org.chancery.engine.Inboxes.Value;
import org.chancery.engine.Inboxes.Whose;
import org.chancery.engine.TaskIds;
import org.chancery.engine.Tasks;
import org.chancery.engine.identity.Duty;
import org.junit.jupiter.api.Test;

/** Compares the index with a plain list while tasks in several segments are added, changed and removed. */
class PilesTest {

    private static final Instant NOW = Instant.parse("2026-11-23T01:00:00Z");
    private static final Filter ALL = Filter.of(Whose.GROUPS);
    private static final int TASKS = 1_500;

    private final Random chance = new Random(31);
    private final Piles piles = new Piles();
    private final Map<String, OpenTask> plain = new HashMap<>();
    private final Map<Filter, TaskIds> listed = new HashMap<>();
    private Instant asked = NOW;

    @Test
    void pagesCountsAndWhatHasComeAreThoseOfAPlainList() {
        for (int task = 0; task < TASKS; task++) {
            put("ID-" + task);
        }
        for (int round = 0; round < 20; round++) {
            for (int change = 0; change < round; change++) {
                put("ID-" + chance.nextInt(2 * TASKS));
                String gone = "ID-" + chance.nextInt(TASKS);
                piles.replace(List.of(gone), List.of());
                plain.remove(gone);
            }
            asked = asked.plusMillis(round == 9 ? -3_000 : 500);
            agrees(ALL, row -> true);
            for (Urgency urgency : Urgency.values()) {
                agrees(ALL.listing(Whose.GROUPS, Optional.of(urgency)), row -> row.urgency() == urgency);
            }
            agrees(ALL.searching("firm 77"), row -> row.task().title().contains("firm77"));
            agrees(ALL.searching("id-1234"), row -> row.task().id().equals("ID-1234"));
            for (int least : List.of(10, 90)) {
                agrees(
                        ALL.about("", "", List.of(new Condition("capital", Condition.Test.AT_LEAST, "" + least))),
                        row -> row.values().get("capital").number() >= least);
            }
        }
        assertThat(piles.all()).hasSizeBetween(6, 10);
    }

    private void agrees(Filter filter, Predicate<Row> fits) {
        List<Row> rows = plain.values().stream()
                .map(open -> open.row(asked.toEpochMilli(), Optional.empty()))
                .filter(fits)
                .sorted(Sort.URGENCY.order())
                .toList();
        Set<String> ids = new HashSet<>();
        rows.forEach(row -> ids.add(row.task().id()));
        List<Sight.Seen> seen = piles.all().stream()
                .map(pile -> new Sight.Seen(pile, false, Optional.empty()))
                .toList();
        Sight sight = new Sight(seen, new PersonMarks(null, null, null), asked);

        assertThat(sight.count(filter)).isEqualTo(rows.size());
        assertThat(sight.page(filter, Sort.URGENCY, 0, 25).rows())
                .isEqualTo(rows.stream().limit(25).toList());
        TaskIds now = sight.ids(filter);
        assertThat(now.equals(ids) && ids.equals(now)).isTrue();
        TaskIds earlier = listed.getOrDefault(filter, TaskIds.NONE);
        earlier.forEach(ids::remove);
        assertThat(now.since(earlier)).isEqualTo(ids);
        listed.put(filter, now);
    }

    private void put(String id) {
        String title = "firm" + chance.nextInt(2_000);
        String step = chance.nextBoolean() ? "check" : "sign";
        Instant created = NOW.minusSeconds(chance.nextInt(5));
        Optional<Instant> due =
                Optional.of(NOW.plusSeconds(chance.nextInt(100) - 3)).filter(any -> chance.nextInt(9) > 0);
        OpenTask open = new OpenTask(
                new Tasks.Task(id, step, "d", step, id, "permit", title, "amr", Optional.empty(), created, due),
                Optional.empty(),
                new OpenTask.Times(due, due.map(by -> by.minusSeconds(10)), chance.nextInt(9) == 0, false),
                Map.of("capital", Value.of("" + chance.nextInt(100))),
                title);
        open.marks = new int[0];
        Duty duty = new Duty(Set.of("amr"), Set.of(), Optional.empty());
        OpenTask.Kind kind = new OpenTask.Kind(duty, "permit", "d", step, Optional.empty(), "");
        piles.replace(List.of(id), List.of(new Pile(kind, List.of(open))));
        plain.put(id, open);
    }
}
