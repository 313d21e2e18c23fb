package org.chancery.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Generates the event type reference from every module's {@code src/main/doc/event-types.txt}, and fails unless these
 * files describe exactly the types that the code records. A line {@code type, type = description} becomes a table row.
 * Other lines are copied as Markdown.
 */
final class EventTypePageGenerator {

    private static final String INTRODUCTION = """
            # Event types

            These are the values of `type` in a record's `transitions`. The tables give each type's main members, in \
            addition to the [common ones](records.md#transitions). "Commits to" means that the value appears only as a \
            [commitment](records.md#commitments). The member `ground` holds a reason, and people appear only as \
            pseudonyms.
            """;

    private static final String TABLE_HEADER = "| Type | Meaning and members |\n|---|---|\n";
    private static final Pattern ROW = Pattern.compile("([a-z-]+(?:, [a-z-]+)*) = (\\S.*)");

    private EventTypePageGenerator() {}

    static String generate() throws IOException, ReflectiveOperationException {
        StringBuilder page = new StringBuilder(INTRODUCTION);
        List<String> described = new ArrayList<>();
        for (Path file : MainSources.files("doc", "event-types.txt")) {
            page.append('\n');
            boolean inTable = false;
            for (String line : Files.readAllLines(file)) {
                Matcher row = ROW.matcher(line);
                boolean isRow = row.matches();
                if (isRow) {
                    List<String> types = List.of(row.group(1).split(", "));
                    described.addAll(types);
                    page.append(inTable ? "" : TABLE_HEADER)
                            .append("| `" + String.join("`, `", types) + "` | " + row.group(2) + " |\n");
                } else {
                    page.append(line).append('\n');
                }
                inTable = isRow;
            }
        }
        assertThat(described)
                .as("types in MODULE/src/main/doc/event-types.txt, compared with those that the code records")
                .containsExactlyInAnyOrderElementsOf(EventTypeScanner.scan());
        return page.toString();
    }
}
