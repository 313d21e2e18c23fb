package org.chancery.perf.history;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A history drawn as text, with one line per client. Time runs to the right, one tick per column.
 *
 * <pre>
 * register, linearizable: a title
 * A  [ write 1 > ok ]   [ write 2 ~
 * B         [ read > 1        ]
 * </pre>
 *
 * @param object the kind of object
 * @param linearizable the expected verdict
 * @param operations the calls and responses, as written
 */
public record HistoryDiagram(
        String object, boolean linearizable, String title, List<HistoryOperation<String, String>> operations) {

    private static final Pattern HEADER = Pattern.compile("(\\w+), (not )?linearizable: (.+)");
    private static final Pattern OPERATION = Pattern.compile("\\[ ([^>~\\]]+?) *(?:> ([^\\]]+?) *]|~)");

    /** Parses several diagrams, separated by blank lines. Lines that start with {@code #} are comments. */
    public static List<HistoryDiagram> parse(List<String> lines) {
        List<HistoryDiagram> all = new ArrayList<>();
        for (String line : lines) {
            Matcher header = HEADER.matcher(line);
            if (header.matches()) {
                all.add(new HistoryDiagram(
                        header.group(1), header.group(2) == null, header.group(3), new ArrayList<>()));
            } else if (!line.isBlank() && !line.startsWith("#")) {
                all.getLast().operations.addAll(parseClientLine(line));
            }
        }
        return all;
    }

    private static List<HistoryOperation<String, String>> parseClientLine(String line) {
        String name = line.substring(0, line.indexOf(' '));
        List<HistoryOperation<String, String>> parsed = new ArrayList<>();
        Matcher matcher = OPERATION.matcher(line);
        while (matcher.find()) {
            parsed.add(new HistoryOperation<>(
                    name, matcher.group(1), Optional.ofNullable(matcher.group(2)), matcher.start(), matcher.end()));
        }
        return parsed;
    }
}
