package org.chancery.engine.comparison;

import static org.chancery.engine.comparison.Telling.COSMETIC;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Compares two text bundles or two scenario files.
 *
 * @param asked the text keys used by the forms of both revisions
 */
record TextChanges(Telling telling, Set<String> asked) {

    /** Key prefixes of plain labels. Excludes the status messages for applicants ({@code status.…}). */
    private static final Set<String> LABELS = Set.of("element", "check", "rule", "column", "decision");

    /** Key prefixes of form wording, which affects answers. Text added or removed with its field is cosmetic. */
    private static final Set<String> OF_FORMS = Set.of("field", "option", "help", "text");

    void texts(Map<String, String> before, Map<String, String> after) {
        Pairs<String> keys = new Pairs<>(before.keySet(), after.keySet()).by(List::of);
        keys.removed().forEach(key -> tell(key, fact(key, before), null));
        keys.added().forEach(key -> tell(key, null, fact(key, after)));
        keys.each((key, same) -> {
            if (!before.get(key).equals(after.get(key))) {
                tell(key, fact(key, before), fact(key, after));
            }
        });
    }

    private void tell(String key, Fact was, Fact is) {
        Fact.Difference difference = new Fact.Difference(was, is);
        boolean asks = OF_FORMS.contains(key.split("\\.", 2)[0]) && (asked.contains(key) || !difference.cameOrWent());
        telling.about(key, "text").tell(difference, Telling.cosmeticIf(difference.cosmetic() && !asks));
    }

    private static Fact fact(String key, Map<String, String> texts) {
        String text = texts.get(key);
        String[] words = key.split("\\.", 2);
        boolean label = LABELS.contains(words[0]) || OF_FORMS.contains(words[0]);
        return (label || words[0].equals("status")) && words.length == 2
                ? new Fact("text." + words[0], words[1], text, text, label)
                : new Fact("text.other", key, text, text, key.equals("title") || key.equals("summary"));
    }

    /** Scenarios are not deployed, so no case depends on them. */
    void scenario(String before, String after) {
        record Line(int number, String text) {}
        List<List<Line>> files = List.of(before, after).stream()
                .map(file -> file.lines()
                        .map(String::stripTrailing)
                        .filter(line -> !line.isEmpty())
                        .toList())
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
