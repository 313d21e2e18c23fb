package org.chancery.audit;

import java.io.ByteArrayInputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.chancery.ledger.verify.MerkleHasher;

/**
 * The display names of a model's elements.
 *
 * @param sha256 the file's hash in base64url without padding, as in records and certificates
 * @param names by element id
 */
record ModelElementNames(String sha256, Map<String, String> names) {

    static final ModelElementNames NONE = new ModelElementNames("", Map.of());

    ModelElementNames {
        names = Map.copyOf(names);
    }

    /** @return empty if the file is not XML */
    static Optional<ModelElementNames> parse(byte[] bpmn) {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        Map<String, String> names = new HashMap<>();
        try {
            XMLStreamReader xml = factory.createXMLStreamReader(new ByteArrayInputStream(bpmn));
            while (xml.hasNext()) {
                if (xml.next() == XMLStreamConstants.START_ELEMENT) {
                    String id = xml.getAttributeValue("", "id");
                    String name = xml.getAttributeValue("", "name");
                    if (id != null && name != null && !name.isBlank()) {
                        names.put(id, name.strip().replaceAll("\\s+", " "));
                    }
                }
            }
        } catch (XMLStreamException e) {
            return Optional.empty();
        }
        return Optional.of(new ModelElementNames(MerkleHasher.fileHash(bpmn), names));
    }

    Optional<String> name(String id) {
        return Optional.ofNullable(names.get(id));
    }
}
