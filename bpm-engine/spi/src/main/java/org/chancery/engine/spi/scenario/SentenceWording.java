package org.chancery.engine.spi.scenario;

import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The English and Chinese templates of a sentence, separated by {@code |}, with placeholders such as {@code <step>}. */
public final class SentenceWording {

    private static final Pattern PLACEHOLDER = Pattern.compile("<[^>]+>");

    private final List<String> english;
    private final List<String> chinese;
    private final List<Pattern> patterns;

    public SentenceWording(String english, String chinese) {
        this.english = List.of(english.split("\\|"));
        this.chinese = List.of(chinese.split("\\|"));
        this.patterns = Stream.concat(this.english.stream(), this.chinese.stream())
                .map(SentenceWording::compile)
                .toList();
    }

    /** @param languageTag {@code en}; any other value selects Chinese */
    public List<String> templates(String languageTag) {
        return languageTag.equals("en") ? english : chinese;
    }

    /** Returns the arguments if the line matches this sentence. */
    public Optional<List<String>> match(String line) {
        return patterns.stream()
                .map(pattern -> pattern.matcher(line))
                .filter(Matcher::matches)
                .findFirst()
                .map(found -> IntStream.rangeClosed(1, found.groupCount())
                        .mapToObj(found::group)
                        .toList());
    }

    /** Formats a line with the first template that takes this many non-empty arguments. */
    public String format(String languageTag, String... arguments) {
        List<String> given =
                Stream.of(arguments).filter(argument -> !argument.isEmpty()).toList();
        Iterator<String> next = given.iterator();
        return templates(languageTag).stream()
                .filter(template -> PLACEHOLDER.matcher(template).results().count() == given.size())
                .findFirst()
                .map(template ->
                        PLACEHOLDER.matcher(template).replaceAll(argument -> Matcher.quoteReplacement(next.next())))
                .orElseThrow();
    }

    /** Returns the three templates most similar to an unrecognised line, by shared character pairs. */
    public static List<String> suggestions(String line, Stream<SentenceSyntax> known) {
        return known.map(SentenceSyntax::wording)
                .flatMap(sentence -> Stream.concat(sentence.english.stream(), sentence.chinese.stream()))
                .sorted(Comparator.comparingDouble(template -> -similarity(template, line)))
                .limit(3)
                .toList();
    }

    private static double similarity(String template, String line) {
        String fixed = PLACEHOLDER.matcher(template).replaceAll("");
        long shared = IntStream.range(1, fixed.length())
                .filter(end -> line.contains(fixed.substring(end - 1, end + 1)))
                .count();
        return (double) shared * shared / fixed.length();
    }

    private static Pattern compile(String template) {
        return Pattern.compile(Pattern.compile("<[^>]+>|[^<]+")
                .matcher(template)
                .results()
                .map(MatchResult::group)
                .map(part -> switch (part) {
                    case "<date time>", "<日期 时间>" -> "(\\S+ \\S+)";
                    case "<number>", "<数目>" -> "(\\d{1,4})";
                    case "<steps>", "<rows>", "<text>", "<各环节>", "<各规则>", "<文字>" -> "(.+)";
                    default ->
                        part.startsWith("<") ? "(\\S+)" : Pattern.quote(part).replace("： ", "：\\E ?\\Q");
                })
                .collect(Collectors.joining()));
    }
}
