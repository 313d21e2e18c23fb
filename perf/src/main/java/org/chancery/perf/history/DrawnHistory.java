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
public record DrawnHistory(
        String object, boolean linearizable, String title, List<Operation<String, String>> operations) {

    private static final Pattern HEAD = Pattern.compile("(\\w+), (not )?linearizable: (.+)");
    private static final Pattern DONE = Pattern.compile("\\[ ([^>~\\]]+?) *(?:> ([^\\]]+?) *]|~)");

    /** Parses several diagrams, separated by blank lines. Lines that start with {@code #} are comments. */
    public static List<DrawnHistory> read(List<String> lines) {
        List<DrawnHistory> all = new ArrayList<>();
        for (String line : lines) {
            Matcher head = HEAD.matcher(line);
            if (head.matches()) {
                all.add(new DrawnHistory(head.group(1), head.group(2) == null, head.group(3), new ArrayList<>()));
            } else if (!line.isBlank() && !line.startsWith("#")) {
                all.getLast().operations.addAll(client(line));
            }
        }
        return all;
    }

    private static List<Operation<String, String>> client(String line) {
        String name = line.substring(0, line.indexOf(' '));
        List<Operation<String, String>> done = new ArrayList<>();
        Matcher drawn = DONE.matcher(line);
        while (drawn.find()) {
            done.add(new Operation<>(
                    name, drawn.group(1), Optional.ofNullable(drawn.group(2)), drawn.start(), drawn.end()));
        }
        return done;
    }
}
