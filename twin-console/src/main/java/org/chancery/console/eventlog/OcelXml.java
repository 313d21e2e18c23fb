package org.chancery.console.eventlog;

import java.util.List;
import java.util.function.Consumer;

/**
 * Writes the XML format of OCEL 2.0 §7, following its schema. Unlike the standard's example, the schema calls a
 * relationship {@code object}. It also rejects attributes declared by several event types, so events have none here,
 * and their ledger index is part of their id.
 */
record OcelXml(Xml xml) {

    void write(Ocel ocel) {
        xml.document(() -> xml.around("log", () -> {
            each("object-types", Ocel.OBJECT_TYPES, type -> type("object-type", type));
            each("event-types", ocel.eventTypes(), type -> type("event-type", new Ocel.Type(type.name(), List.of())));
            xml.around("objects", () -> ocel.objects.forEach(this::object));
            xml.around("events", () -> ocel.events.forEach(this::event));
        }));
    }

    private void type(String element, Ocel.Type type) {
        Consumer<Ocel.Declared> declared = one -> xml.empty("attribute", "name", one.name(), "type", one.type());
        xml.around(element, () -> each("attributes", type.attributes(), declared), "name", type.name());
    }

    private void object(Ocel.Item item) {
        Runnable content = () -> {
            each(
                    "attributes",
                    item.attributes(),
                    one -> xml.text("attribute", one.value(), "name", one.name(), "time", one.time()));
            each("objects", item.relationships(), this::relationship);
        };
        xml.around("object", content, "id", item.id(), "type", item.type());
    }

    private void event(Ocel.Event event) {
        Runnable content = () -> {
            xml.empty("attributes");
            each("objects", event.relationships(), this::relationship);
        };
        xml.around("event", content, "id", event.id(), "type", event.type(), "time", event.time());
    }

    private void relationship(Ocel.Relationship to) {
        xml.empty("object", "object-id", to.objectId(), "qualifier", to.qualifier(), "type", to.qualifier());
    }

    private <T> void each(String element, List<T> items, Consumer<T> writer) {
        xml.around(element, () -> items.forEach(writer));
    }
}
