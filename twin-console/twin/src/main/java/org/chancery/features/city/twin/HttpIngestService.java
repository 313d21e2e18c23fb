package org.chancery.features.city.twin;

import java.util.Optional;
import org.chancery.engine.api.AtMostOnceService;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.Permission;

/** Receives device messages over HTTP, on any node. Thread-safe. */
public interface HttpIngestService extends AtMostOnceService {

    String PATH = "/device-api/readings";

    /** @param detail for the sender's developer, in English; empty on success */
    record Result(int status, String detail) {}

    /** @param password the same as for MQTT */
    record Message(String login, String password, byte[] payload) {

        @Override
        public String toString() {
            return "Message[" + login + "]";
        }
    }

    /**
     * Authenticates the sender, and returns once the message is committed.
     *
     * @return empty if no node leads the journal; nothing was changed
     */
    @Permission(Permission.Check.PUBLIC)
    @Command(value = "devices.report", executor = Command.Executor.LEADER)
    Optional<Result> submit(Message message);
}
