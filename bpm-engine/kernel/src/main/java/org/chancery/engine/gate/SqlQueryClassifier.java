package org.chancery.engine.gate;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Distinguishes read-only queries from queries that also write: data change delta tables
 * ({@code FROM OLD TABLE (DELETE …)}), common table expressions with {@code RETURNING}, and {@code SELECT … INTO}. It
 * only scans keywords outside strings, quoted names and comments, so it is independent of the dialect.
 */
final class SqlQueryClassifier {

    private static final Pattern WORD = Pattern.compile(
            "'(?:[^']|'')*+'|\"(?:[^\"]|\"\")*+\"|--[^\\n]*|/\\*.*?\\*/|([\\p{L}_][\\p{L}\\p{N}_$]*)", Pattern.DOTALL);

    private static final Set<String> QUERY_KEYWORDS = Set.of("select", "with", "values");
    private static final Set<String> LOCK_KEYWORDS = Set.of("for", "key");
    private static final Set<String> WRITE_KEYWORDS = Set.of(
            "insert", "update", "delete", "merge", "into", "returning", "truncate", "call", "create", "drop", "alter");

    private SqlQueryClassifier() {}

    /** Returns whether the statement is a query that changes nothing. */
    static boolean isReadOnly(String sql) {
        List<String> words = words(sql);
        if (words.isEmpty() || !QUERY_KEYWORDS.contains(words.getFirst())) {
            return false;
        }
        for (int i = 1; i < words.size(); i++) {
            boolean locks = words.get(i).equals("update") && LOCK_KEYWORDS.contains(words.get(i - 1));
            if (WRITE_KEYWORDS.contains(words.get(i)) && !locks) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether a write statement returns rows or uses a common table expression. */
    static boolean returnsRows(String sql) {
        List<String> words = words(sql);
        return words.contains("returning") || QUERY_KEYWORDS.contains(words.isEmpty() ? "" : words.getFirst());
    }

    private static List<String> words(String sql) {
        return WORD.matcher(sql)
                .results()
                .map(found -> found.group(1))
                .filter(Objects::nonNull)
                .map(word -> word.toLowerCase(Locale.ROOT))
                .toList();
    }
}
