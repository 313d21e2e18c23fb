package org.chancery.ledger.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests which JSON is accepted and how it is parsed. The browser's parser is tested with the same table. */
class StrictJsonTest {

    private static final Path TABLE = Path.of("src/test/resources/vectors/json.tsv");
    private static final Pattern NOTATION = Pattern.compile("<(?:(\\d+)\\*(.)|([0-9A-F]{2,4}))>");

    @Test
    void everyTextIsReadOrRejectedAsTheTableSays() throws Exception {
        List<String> rows = Files.readAllLines(TABLE).stream()
                .filter(line -> !line.startsWith("#"))
                .toList();
        assertThat(rows).hasSizeGreaterThan(70);
        for (String row : rows) {
            String[] cells = row.split("\t", -1);
            String read = StrictJson.parseObject(expand(cells[1]))
                    .map(StrictJsonTest::format)
                    .orElse("refuse");
            assertThat(read).as(row).isEqualTo(expand(cells[0]));
        }
    }

    private static String expand(String cell) {
        return NOTATION.matcher(cell).replaceAll(found -> Matcher.quoteReplacement(expand(found)));
    }

    private static String expand(MatchResult found) {
        return found.group(1) == null
                ? String.valueOf((char) Integer.parseInt(found.group(3), 16))
                : found.group(2).repeat(Integer.parseInt(found.group(1)));
    }

    private static String format(Object value) {
        return switch (value) {
            case Map<?, ?> members ->
                members.entrySet().stream()
                        .map(each -> each.getKey() + "=" + format(each.getValue()))
                        .collect(Collectors.joining(", ", "{", "}"));
            case List<?> list -> list.stream().map(StrictJsonTest::format).collect(Collectors.joining(", ", "[", "]"));
            case StrictJson.Number number -> number.literal();
            case Optional<?> none -> "null";
            default -> value.toString();
        };
    }
}
