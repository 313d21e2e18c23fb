package org.chancery.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Parameter;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.ResolvableType;
import org.springframework.util.StringUtils;

/**
 * Generates the configuration reference from the {@link ConfigurationProperties} records. A record's Javadoc gives the
 * section's title and introduction, and its parameter tags describe the settings.
 */
final class ConfigurationPageGenerator {

    private static final String INTRODUCTION = """
            # Configuration

            Settings are lines in `node.properties` in the data directory, or environment variables. \
            For a variable, use upper case, replace dots with underscores and remove hyphens: \
            `chancery.operator-token` becomes `CHANCERY_OPERATORTOKEN`. \
            A duration ends in `s`, `m` (minutes), `h` or `d`.

            Use the same settings for every command that opens the data directory. Keep them identical across a \
            cluster, except for each node's own paths, addresses and database. For Spring's profile, listener and \
            proxy settings, see [Run in production](../how-to/run-in-production.md).
            """;

    private static final Pattern SUMMARY = Pattern.compile("(.+?) settings.*?\\.(?= )(.*?) @param ");

    private ConfigurationPageGenerator() {}

    static String generate() throws IOException, ClassNotFoundException {
        Map<String, String> sections = new TreeMap<>();
        MainSources.classesUsing(ConfigurationProperties.class).forEach((type, source) -> {
            ConfigurationProperties properties = type.getAnnotation(ConfigurationProperties.class);
            if (properties != null) {
                String prefix = properties.value().isEmpty() ? properties.prefix() : properties.value();
                sections.merge(prefix, section(type, prefix, source), String::concat);
            }
        });
        return INTRODUCTION + String.join("", sections.values());
    }

    private static String section(Class<?> type, String prefix, String source) {
        Matcher summary = SUMMARY.matcher(javadoc(type, source));
        assertThat(summary.lookingAt())
                .as("the Javadoc of %s starts with 'TITLE settings' and has @param tags", type)
                .isTrue();
        String introduction = summary.group(2).isBlank() ? "" : summary.group(2).strip() + "\n\n";
        return "\n## " + summary.group(1) + "\n\n" + introduction + "| Setting | Default | Meaning |\n|---|---|---|\n"
                + rows(type, prefix, source);
    }

    private static String rows(Class<?> type, String prefix, String source) {
        StringBuilder rows = new StringBuilder();
        for (Parameter setting : BeanUtils.getResolvableConstructor(type).getParameters()) {
            String key =
                    prefix + "." + setting.getName().replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
            Class<?> element = ResolvableType.forType(setting.getParameterizedType())
                    .asCollection()
                    .getGeneric()
                    .toClass();
            if (setting.getType().isRecord()) {
                rows.append(rows(setting.getType(), key, source));
            } else if (element.isRecord()) {
                rows.append(rows(element, key + "[N]", source));
            } else {
                rows.append(
                        "| `" + key + "` |" + defaultCell(setting) + "| " + meaning(type, setting, source) + " |\n");
            }
        }
        return rows.toString();
    }

    private static String defaultCell(Parameter setting) {
        DefaultValue annotation = setting.getAnnotation(DefaultValue.class);
        String value = annotation == null ? "" : String.join(",", annotation.value());
        return value.isEmpty() ? " " : " `" + value + "` ";
    }

    private static String meaning(Class<?> type, Parameter setting, String source) {
        Matcher tag = Pattern.compile("@param " + setting.getName() + " (.+?)(?= @param |$)")
                .matcher(javadoc(type, source));
        assertThat(tag.find())
                .as("the Javadoc of %s has @param %s", type, setting.getName())
                .isTrue();
        return StringUtils.capitalize(tag.group(1));
    }

    /** Returns the record's Javadoc as one line of Markdown. */
    private static String javadoc(Class<?> type, String source) {
        int start = source.lastIndexOf("/**", source.indexOf("record " + type.getSimpleName() + "("));
        assertThat(start)
                .as("%s is a documented record in the file of its @ConfigurationProperties", type)
                .isNotNegative();
        return source.substring(start + "/**".length(), source.indexOf("*/", start))
                .replaceAll("(?m)^\\s*\\*|<p>", "")
                .replaceAll("\\s+", " ")
                .replaceAll("\\{@(?:code|link) (.+?)}", "`$1`")
                .strip();
    }
}
