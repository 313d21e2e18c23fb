package org.chancery.console.shell;

import java.io.StringReader;
import java.util.HashMap;
import java.util.Map;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * The element names in a BPMN file, for models that have no texts.
 *
 * @param names names by element id
 * @param flows sequence flows by id; most have no name, only a source and a target
 */
public record BpmnElementNames(Map<String, String> names, Map<String, Flow> flows) {

    /** Ids of the elements that a sequence flow connects. */
    public record Flow(String from, String to) {}

    public BpmnElementNames {
        names = Map.copyOf(names);
        flows = Map.copyOf(flows);
    }

    /** @return an empty result if the XML is malformed */
    public static BpmnElementNames parse(String bpmn) {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        Map<String, String> names = new HashMap<>();
        Map<String, Flow> flows = new HashMap<>();
        try {
            XMLStreamReader xml = factory.createXMLStreamReader(new StringReader(bpmn));
            while (xml.hasNext()) {
                if (xml.next() == XMLStreamConstants.START_ELEMENT) {
                    String id = attribute(xml, "id");
                    names.put(id, attribute(xml, "name").strip().replaceAll("\\s+", " "));
                    if (xml.getLocalName().equals("sequenceFlow")) {
                        flows.put(id, new Flow(attribute(xml, "sourceRef"), attribute(xml, "targetRef")));
                    }
                }
            }
        } catch (XMLStreamException e) {
            return new BpmnElementNames(Map.of(), Map.of());
        }
        names.values().removeIf(String::isEmpty);
        return new BpmnElementNames(names, flows);
    }

    private static String attribute(XMLStreamReader xml, String name) {
        String value = xml.getAttributeValue("", name);
        return value == null ? "" : value;
    }
}
