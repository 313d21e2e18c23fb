package org.chancery.engine.spi.record;

import java.time.Instant;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** A transition with its record's header, which supplies the members that the transition omits. */
public record ParsedTransition(long entry, JsonNode header, JsonNode members) {

    /** Returns a member as text; empty if it is missing. */
    public String text(String member) {
        return members.path(member).asString("");
    }

    public String type() {
        return text("type");
    }

    /** @param member {@code case}, {@code process} or {@code model} */
    public String inherited(String member) {
        return (members.has(member) ? members : header).path(member).asString("");
    }

    public Instant at() {
        return Instant.parse(members.path("at").asString(header.path("time").asString("")));
    }

    public static List<String> texts(JsonNode array) {
        return array.valueStream().map(node -> node.asString("")).toList();
    }
}
