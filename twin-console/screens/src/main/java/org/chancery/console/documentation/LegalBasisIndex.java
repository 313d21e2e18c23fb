package org.chancery.console.documentation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jsoup.nodes.Element;

/**
 * Collects a service's legal basis from the semicolon-separated extension property {@code legalBasis} of its processes
 * and steps. The text {@code law.<provision>} translates a provision, so changing a provision invalidates its
 * translation.
 */
final class LegalBasisIndex {

    private final ManualMessages messages;
    private final Map<String, List<String>> references = new LinkedHashMap<>();

    LegalBasisIndex(ManualMessages messages) {
        this.messages = messages;
    }

    /** @param reference the name by which the chapter refers to the element */
    List<String> collect(LenientBpmnElement element, String reference) {
        List<String> provisions = Stream.of(element.property("legalBasis").split("[;；]"))
                .map(String::strip)
                .filter(provision -> !provision.isEmpty())
                .map(provision -> messages.serviceTexts().getOrDefault("law." + provision, provision))
                .distinct()
                .toList();
        provisions.forEach(provision ->
                references.computeIfAbsent(provision, none -> new ArrayList<>()).add(reference));
        return provisions;
    }

    /** Writes all provisions found by {@link #collect}. */
    void write(Element chapter) {
        if (references.isEmpty()) {
            chapter.appendElement("p").text(messages.message("law.none"));
            return;
        }
        PrintableTable table = new PrintableTable(
                chapter, List.of(messages.message("law.provision"), messages.message("law.for")), List.of(1, 1));
        references.forEach(
                (provision, all) -> table.addRow(provision, String.join(messages.message("semicolon"), all)));
    }
}
