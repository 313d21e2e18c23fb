package org.chancery.engine;

/** What those who work on cases every day have, besides the cases and their tasks. */
public record Workplace(
        Inboxes inboxes,
        Papers papers,
        Deadlines deadlines,
        Duties duties,
        Operations operations,
        Statistics statistics,
        Notices notices,
        Ratings ratings,
        Logins logins) {

    /** Puts something in front of a face. */
    public interface Front {
        <T> T of(Class<T> face, T behind);
    }

    /** The same faces, each behind a front. */
    public Workplace behind(Front front) {
        return new Workplace(
                front.of(Inboxes.class, inboxes),
                front.of(Papers.class, papers),
                front.of(Deadlines.class, deadlines),
                front.of(Duties.class, duties),
                front.of(Operations.class, operations),
                front.of(Statistics.class, statistics),
                front.of(Notices.class, notices),
                front.of(Ratings.class, ratings),
                front.of(Logins.class, logins));
    }
}
