package org.chancery.features.ratings;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RatingMessagesTest {

    private static final Pattern KEY =
            Pattern.compile("(?<!@Command\\((?:value = )?)\"((?:rat(?:e|ed|ing|ings)|scenario|nav)\\.[a-z.-]+[a-z])\"");
    private static final Pattern PARAMETER = Pattern.compile("\\{[^}]+}");

    private final String name = new RatingsModule().messageBundles().getFirst();
    private final ResourceBundle english = ResourceBundle.getBundle(name, Locale.ENGLISH);
    private final ResourceBundle chinese = ResourceBundle.getBundle(name, Locale.SIMPLIFIED_CHINESE);

    @Test
    void bothLanguagesHaveTheSameKeysAndParameters() {
        assertThat(chinese.keySet()).isEqualTo(english.keySet()).allSatisfy(key -> {
            assertThat(find(PARAMETER, 0, chinese.getString(key)))
                    .isEqualTo(find(PARAMETER, 0, english.getString(key)));
            assertThat(english.getString(key) + chinese.getString(key)).doesNotContain("'");
        });
    }

    @Test
    void everyKeyAndEnumValueHasAText() throws IOException {
        Set<String> keys = new TreeSet<>();
        Stream.of(RatingService.Grade.values()).forEach(grade -> keys.add("grade." + grade));
        Stream.of(RatingService.Exclusion.values()).forEach(reason -> keys.add("exclusion." + reason));
        try (Stream<Path> sources = Files.walk(Path.of("../ratings/src/main/java"))) {
            for (Path source : sources.filter(Files::isRegularFile).toList()) {
                keys.addAll(find(KEY, 1, Files.readString(source)));
            }
        }
        keys.remove("ratings.css"); // a file name
        assertThat(keys).contains("rating.recused", "rate.title").isSubsetOf(english.keySet());
    }

    private static Set<String> find(Pattern pattern, int group, String text) {
        return pattern.matcher(text).results().map(match -> match.group(group)).collect(Collectors.toSet());
    }
}
