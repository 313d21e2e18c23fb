package org.chancery.engine.comparison;

import static org.chancery.engine.comparison.Telling.COSMETIC;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** What differs between two files of texts, or of scenarios. */
record TextChanges(Telling telling) {

    /** Names of things. What applicants are told of their case ({@code status.…}) is not among them. */
    private static final Set<String> LABELS =
            Set.of("title", "summary", "element", "field", "option", "help", "text", "check", "rule", "column", "decision");

    void texts(Map<String, String> before, Map<String, String> after) {
        Pairs<String> keys = new Pairs<>(before.keySet(), after.keySet()).by(List::of);
        keys.removed().forEach(key -> tell(text(key).with("was", before.get(key)), "text-gone"));
        keys.added().forEach(key -> tell(text(key).with("is", after.get(key)), "text-new"));
        keys.each((key, same) -> {
            if (!before.get(key).equals(after.get(key))) {
                tell(text(key).withValues(before.get(key), after.get(key)), "text");
            }
        });
    }

    private Telling.About text(String key) {
        return telling.about(key, "text").with("name", key);
    }

    private static void tell(Telling.About text, String code) {
        text.tell(code, Telling.cosmeticIf(LABELS.contains(text.element().split("\\.", 2)[0])));
    }

    /** Scenarios are not deployed, so no case depends on them. */
    void scenario(String before, String after) {
        record Line(int number, String text) {}
        List<List<Line>> files = List.of(before, after).stream()
                .map(file -> file.lines().map(String::stripTrailing).filter(line -> !line.isEmpty()).toList())
                .map(lines -> IntStream.range(0, lines.size())
                        .mapToObj(i -> new Line(i, lines.get(i)))
                        .toList())
                .toList();
        Pairs<Line> lines = new Pairs<>(files.getFirst(), files.getLast()).by(Line::text);
        int moved = lines.moved(line -> "all").size();
        int gone = lines.removed().size() + moved;
        int fresh = lines.added().size() + moved;
        if (gone + fresh > 0) {
            telling.ofFile().with("was", gone).with("is", fresh).tell("scenario", COSMETIC);
        }
    }
}
