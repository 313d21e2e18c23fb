package org.chancery.engine.spi.module;

/**
 * A table whose rows are deleted after the {@linkplain org.chancery.engine.api.node.RetentionSettings#accessLogs retention period
 * of access logs}. Its indexed column {@code AT_} holds each row's time, in epoch milliseconds.
 *
 * @param removable an SQL condition that an expired row must also meet
 */
public record AccessLogTable(String name, String removable) {

    /** Declares a table that needs none of its expired rows. */
    public AccessLogTable(String name) {
        this(name, "true");
    }
}
