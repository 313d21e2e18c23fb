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
final class Laws {

    private final Words words;
    private final Map<String, List<String>> users = new LinkedHashMap<>();

    Laws(Words words) {
        this.words = words;
    }

    /** @param user the name by which the chapter refers to the element */
    List<String> of(Part element, String user) {
        List<String> provisions = Stream.of(element.property("legalBasis").split("[;；]"))
                .map(String::strip)
                .filter(provision -> !provision.isEmpty())
                .map(provision -> words.own().getOrDefault("law." + provision, provision))
                .distinct()
                .toList();
        provisions.forEach(provision ->
                users.computeIfAbsent(provision, none -> new ArrayList<>()).add(user));
        return provisions;
    }

    /** Writes all provisions found by {@link #of}. */
    void write(Element chapter) {
        if (users.isEmpty()) {
            chapter.appendElement("p").text(words.say("law.none"));
            return;
        }
        Table table = new Table(chapter, List.of(words.say("law.provision"), words.say("law.for")), List.of(1, 1));
        users.forEach((provision, all) -> table.row(provision, String.join(words.say("semicolon"), all)));
    }
}
