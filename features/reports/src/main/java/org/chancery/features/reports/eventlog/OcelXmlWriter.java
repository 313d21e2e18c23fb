package org.chancery.features.reports.eventlog;

import java.util.List;
import java.util.function.Consumer;

/**
 * Writes the XML format of OCEL 2.0 §7, following its schema. Unlike the standard's example, the schema calls a
 * relationship {@code object}. It also rejects attributes declared by several event types, so events have none here,
 * and their ledger index is part of their id.
 */
record OcelXmlWriter(StreamingXmlWriter xml) {

    void write(OcelLog ocel) {
        xml.document(() -> xml.parentElement("log", () -> {
            writeAll("object-types", OcelLog.OBJECT_TYPES, type -> writeType("object-type", type));
            writeAll(
                    "event-types",
                    ocel.eventTypes(),
                    type -> writeType("event-type", new OcelLog.Type(type.name(), List.of())));
            xml.parentElement("objects", () -> ocel.objects.forEach(this::writeObject));
            xml.parentElement("events", () -> ocel.events.forEach(this::writeEvent));
        }));
    }

    private void writeType(String element, OcelLog.Type type) {
        Consumer<OcelLog.AttributeDefinition> declared =
                one -> xml.emptyElement("attribute", "name", one.name(), "type", one.type());
        xml.parentElement(element, () -> writeAll("attributes", type.attributes(), declared), "name", type.name());
    }

    private void writeObject(OcelLog.OcelObject item) {
        Runnable content = () -> {
            writeAll(
                    "attributes",
                    item.attributes(),
                    one -> xml.textElement("attribute", one.value(), "name", one.name(), "time", one.time()));
            writeAll("objects", item.relationships(), this::writeRelationship);
        };
        xml.parentElement("object", content, "id", item.id(), "type", item.type());
    }

    private void writeEvent(OcelLog.Event event) {
        Runnable content = () -> {
            xml.emptyElement("attributes");
            writeAll("objects", event.relationships(), this::writeRelationship);
        };
        xml.parentElement("event", content, "id", event.id(), "type", event.type(), "time", event.time());
    }

    private void writeRelationship(OcelLog.Relationship to) {
        xml.emptyElement("object", "object-id", to.objectId(), "qualifier", to.qualifier(), "type", to.qualifier());
    }

    private <T> void writeAll(String element, List<T> items, Consumer<T> writer) {
        xml.parentElement(element, () -> items.forEach(writer));
    }
}
