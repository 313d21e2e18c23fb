package org.chancery.engine;

/** The services for everyday casework, other than the case and task services. */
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

    /** Wraps a service, e.g. in a proxy. */
    public interface Front {
        <T> T of(Class<T> face, T behind);
    }

    /** Returns a copy with each service wrapped by the decorator. */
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
