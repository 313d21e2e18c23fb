package org.chancery.engine.comparison;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/** The layout of a file's elements (BPMN DI, DMN DI). */
final class Drawing {

    private static final Pattern NAMESPACE =
            Pattern.compile("https?://www\\.omg\\.org/spec/\\w+/\\d{8}/(DI|DC|DMNDI)/?");
    private static final Pattern ZEROS = Pattern.compile("(?<=\\d)\\.0+$");

    private final Map<String, StringBuilder> looks = new HashMap<>();

    /** Returns whether an element is purely layout and contains nothing that the engine might read. */
    static boolean is(Element element) {
        return NAMESPACE.matcher(String.valueOf(element.getNamespaceURI())).matches()
                && Spelling.all(element)
                        .noneMatch(inner -> Spelling.isStandard(inner)
                                || Spelling.tag(inner).matches("(camunda|operaton):.*"));
    }

    void add(Element diagram) {
        add(diagram, "");
    }

    private void add(Element element, String around) {
        SortedMap<String, String> attributes = Spelling.written(element);
        String drawn = attributes.getOrDefault("bpmnElement", attributes.getOrDefault("dmnElementRef", around));
        attributes.keySet().removeAll(List.of("id", "bpmnElement", "dmnElementRef", "xsi:type"));
        attributes.replaceAll((name, value) -> ZEROS.matcher(value).replaceFirst(""));
        if (!attributes.isEmpty()) {
            looks.computeIfAbsent(drawn, any -> new StringBuilder()).append(attributes);
        }
        Spelling.children(element).forEach(child -> add(child, drawn));
    }

    /** Reports, as one change, how many of these elements have a different layout. */
    void compare(Drawing later, Set<String> ids, Telling telling) {
        long count = Stream.concat(Stream.of(""), ids.stream())
                .distinct()
                .filter(id -> !String.valueOf(looks.get(id)).equals(String.valueOf(later.looks.get(id))))
                .count();
        if (count > 0) {
            telling.ofFile().with("count", (int) count).tell("layout", Telling.COSMETIC);
        }
    }
}
