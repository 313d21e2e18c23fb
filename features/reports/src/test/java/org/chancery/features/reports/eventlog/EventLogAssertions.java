package org.chancery.features.reports.eventlog;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import org.chancery.features.reports.eventlog.EventLogExport.Format;
import org.w3c.dom.NodeList;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Checks the standards' basic structural requirements for an event log, without their schemas. */
final class EventLogAssertions {

    /** Each XPath expression matches a violation. */
    private static final List<String> XES = List.of(
            "/*[not(self::log) or not(@xes.version > 0) or not(extension)]",
            "/log/extension[preceding-sibling::*[not(self::extension)] or not(@name and @prefix and @uri)]",
            "/log/global[preceding-sibling::*[not(self::extension or self::global)]]",
            "/log/classifier[preceding-sibling::*[@key] or not(@name and @keys)]",
            "/log/*[not(self::trace)][preceding-sibling::trace]",
            "//trace/*[not(self::event)][preceding-sibling::event]",
            "//*[parent::event or parent::global or parent::trace and not(self::event)]"
                    + "[not(@key and @value) or not(self::string or self::date or self::int)]",
            "//int[not(@value = floor(@value))]",
            "//*[@key][@key = preceding-sibling::*/@key]",
            "//@key[contains(., ':')][not(substring-before(., ':') = /log/extension/@prefix)]",
            "//event[count(*[@key = /log/global[@scope='event']/*/@key]) != count(/log/global[@scope='event']/*)]");

    private static final List<String> OCEL = List.of(
            "/*[not(self::log and count(*) = 4 and *[1][self::object-types] and *[2][self::event-types]"
                    + " and *[3][self::objects] and *[4][self::events])]",
            "/log/object-types/*[not(self::object-type and @name and attributes)]",
            "/log/event-types/*[not(self::event-type and @name and attributes)]",
            "/log/objects/*[not(self::object and @id and @type = /log/object-types/*/@name)]",
            "/log/events/*[not(self::event and @id and @time and @type = /log/event-types/*/@name)]",
            "/log/events/*[not(*[1][self::attributes] and *[2][self::objects])]",
            "/log/objects/*/attributes/*[not(@time and @name = /log/object-types/*/attributes/*/@name)]",
            "/log/*/*/objects/*[not(self::object and @qualifier and @object-id = /log/objects/*/@id)]");

    private EventLogAssertions() {}

    static void check(Format format, byte[] log) throws Exception {
        if (format == Format.OCEL_JSON) {
            checkJson(JsonMapper.shared().readTree(log));
            return;
        }
        for (String fault : format == Format.XES ? XES : OCEL) {
            assertThat(texts(log, fault)).as(fault).isEmpty();
        }
        texts(log, "//date/@value | //@time").forEach(Instant::parse);
    }

    private static void checkJson(JsonNode log) {
        for (String types : List.of("objectTypes", "eventTypes")) {
            requireArray(log, types, "name").forEach(type -> requireArray(type, "attributes", "name", "type"));
        }
        for (JsonNode object : requireArray(log, "objects", "id", "type")) {
            requireArray(object, "attributes", "name", "value", "time");
            requireArray(object, "relationships", "objectId", "qualifier");
        }
        for (JsonNode event : requireArray(log, "events", "id", "type", "time")) {
            requireArray(event, "attributes", "name", "value");
            requireArray(event, "relationships", "objectId", "qualifier");
        }
        log.findValuesAsString("time").forEach(Instant::parse);
    }

    /** Asserts that the member is an array whose items all have these string fields. */
    private static JsonNode requireArray(JsonNode owner, String array, String... texts) {
        assertThat(owner.path(array).isArray()).as(array).isTrue();
        owner.path(array)
                .forEach(item -> assertThat(texts)
                        .as("%s", item)
                        .allMatch(member -> item.path(member).isString()));
        return owner.path(array);
    }

    static List<String> texts(byte[] xml, String path) throws Exception {
        var document =
                DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().parse(new ByteArrayInputStream(xml));
        NodeList found = (NodeList)
                XPathFactory.newDefaultInstance().newXPath().evaluate(path, document, XPathConstants.NODESET);
        return IntStream.range(0, found.getLength())
                .mapToObj(i -> found.item(i).getTextContent())
                .toList();
    }
}
