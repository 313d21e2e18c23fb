package org.chancery.engine.modeldiff;

import static org.chancery.engine.modeldiff.ModelChangeReporter.COSMETIC;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Compares two text bundles or two scenario files.
 *
 * @param formTextKeys the text keys used by the forms of both revisions
 */
record TextResourceDiff(ModelChangeReporter reporter, Set<String> formTextKeys) {

    /** Key prefixes of plain labels. Excludes the status messages for applicants ({@code status.…}). */
    private static final Set<String> LABEL_PREFIXES = Set.of("element", "check", "rule", "column", "decision");

    /** Key prefixes of form wording, which affects answers. Text added or removed with its field is cosmetic. */
    private static final Set<String> FORM_PREFIXES = Set.of("field", "option", "help", "text");

    void compareTexts(Map<String, String> before, Map<String, String> after) {
        RevisionMatcher<String> keys = new RevisionMatcher<>(before.keySet(), after.keySet()).matchBy(List::of);
        keys.removed().forEach(key -> report(key, toProperty(key, before), null));
        keys.added().forEach(key -> report(key, null, toProperty(key, after)));
        keys.forEachPair((key, same) -> {
            if (!before.get(key).equals(after.get(key))) {
                report(key, toProperty(key, before), toProperty(key, after));
            }
        });
    }

    private void report(String key, ModelProperty before, ModelProperty after) {
        ModelProperty.Difference difference = new ModelProperty.Difference(before, after);
        boolean affectsForm = FORM_PREFIXES.contains(key.split("\\.", 2)[0])
                && (formTextKeys.contains(key) || !difference.isAddedOrRemoved());
        reporter.forElement(key, "text")
                .report(difference, ModelChangeReporter.cosmeticIf(difference.isCosmetic() && !affectsForm));
    }

    private static ModelProperty toProperty(String key, Map<String, String> texts) {
        String text = texts.get(key);
        String[] segments = key.split("\\.", 2);
        boolean label = LABEL_PREFIXES.contains(segments[0]) || FORM_PREFIXES.contains(segments[0]);
        return (label || segments[0].equals("status")) && segments.length == 2
                ? new ModelProperty("text." + segments[0], segments[1], text, text, label)
                : new ModelProperty("text.other", key, text, text, key.equals("title") || key.equals("summary"));
    }

    /** Scenarios are not deployed, so no case depends on them. */
    void compareScenario(String before, String after) {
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
        RevisionMatcher<Line> lines = new RevisionMatcher<>(files.getFirst(), files.getLast()).matchBy(Line::text);
        int moved = lines.moved(line -> "all").size();
        int removed = lines.removed().size() + moved;
        int added = lines.added().size() + moved;
        if (removed + added > 0) {
            reporter.forFile().with("was", removed).with("is", added).report("scenario", COSMETIC);
        }
    }
}
