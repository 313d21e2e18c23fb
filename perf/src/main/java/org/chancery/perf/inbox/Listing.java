package org.chancery.perf.inbox;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.LongFunction;

/**
 * A list that clerks request, and what its first page must show.
 *
 * @param query builds the URL query from the serial number of an open case
 * @param link the id of the link that shows the list's count
 */
record Listing(String name, LongFunction<String> query, String link, Holds holds) {

    /** The expected content of the results. */
    enum Holds {
        /** May be empty: in a directory reused for days, no task is at risk any more. */
        ANY,
        SOME,
        /** The case with that serial number. */
        THE_CASE,
        /** An ended business registration case, listed below the tasks. */
        AN_ENDED_CASE
    }

    static final Listing TO_DO = new Listing("to do", any -> "", "list-TO_DO", Holds.SOME);
    static final Listing ALL = new Listing("my groups", any -> "show=groups", "list-GROUPS", Holds.SOME);
    static final Listing PERSON = search("person", Permits::citizen, Holds.THE_CASE);

    /** The lists other than {@link #TO_DO}, from which clerks take their tasks. */
    static final List<Listing> OTHERS = List.of(
            ALL,
            new Listing(
                    "mine, overdue, one district",
                    serial -> "show=mine&when=overdue&in=" + Permits.district(serial),
                    "list-MINE_OVERDUE",
                    Holds.ANY),
            new Listing("at risk, by title", any -> "show=groups&when=at-risk&sort=-title", "list-AT_RISK", Holds.ANY),
            new Listing(
                    "filter and sort by case data",
                    any -> "show=groups&service=permit&step=check&at-least.capital=1000&sort=-column.capital",
                    "list-GROUPS",
                    Holds.SOME),
            search("a word that all have", any -> "软件", Holds.SOME),
            search("address", serial -> Permits.values(serial).get("address"), Holds.THE_CASE),
            search("an ended case", any -> Permits.ENDED_COMPANY, Holds.AN_ENDED_CASE),
            PERSON);

    private static final int PAGE = 25;

    private static Listing search(String what, LongFunction<String> typed, Holds holds) {
        return new Listing(
                "search: " + what,
                serial -> "show=groups&q=" + URLEncoder.encode(typed.apply(serial), StandardCharsets.UTF_8),
                "list-GROUPS",
                holds);
    }

    /**
     * @return the list's count
     * @throws IllegalStateException if the page lacks rows or counts
     */
    int check(Shown page, long serial) {
        page.all("id", "list-").forEach(page::count);
        page.all("id", "place-").forEach(page::count);
        int count = page.count(page.node("id", link));
        List<String> rows = page.rows();
        // Each other clerk may have claimed a task between the row query and the count query.
        if (rows.size() < Math.min(PAGE, count) || rows.size() > Math.min(PAGE, count + Permits.CLERKS)) {
            throw new IllegalStateException(name + ": " + rows.size() + " rows of " + count);
        }
        String company = Permits.values(serial).get("company");
        boolean held = switch (holds) {
            case ANY -> true;
            case SOME -> !rows.isEmpty();
            case THE_CASE -> rows.size() == 1 && rows.getFirst().contains(company);
            case AN_ENDED_CASE -> !page.all("href", "case/EST-").isEmpty();
        };
        if (!held) {
            throw new IllegalStateException(name + ": the list does not hold what it should");
        }
        return count;
    }
}
