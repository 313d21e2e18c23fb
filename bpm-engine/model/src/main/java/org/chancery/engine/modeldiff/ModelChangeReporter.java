package org.chancery.engine.modeldiff;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.chancery.engine.api.workbench.ModelDiffService.Change;
import org.chancery.engine.api.workbench.ModelDiffService.Severity;

/** Reports each difference in one file as a {@link Change}, which documents the detail keys. */
record ModelChangeReporter(String earlierFile, String file, ModelDisplayNames names, Consumer<Change> listener) {

    static final Severity BREAKS = Severity.BREAKS_RUNNING_CASES;
    static final Severity OUTCOMES = Severity.CHANGES_OUTCOMES;
    static final Severity COSMETIC = Severity.COSMETIC;

    /** Maximum length of a name, or of a value whose differing part is no longer than this. */
    private static final int MAX_LENGTH = 400;

    /** Maximum length of a value's differing part. Each is reported once, so the file sizes bound the total. */
    private static final int MAX_VALUE_LENGTH = 20_000;

    private static final int MAX_PROPERTIES = 40;

    /** Invisible and bidirectional control characters, and lone surrogates, which cannot be stored. */
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cs}\\p{Cf}\\p{Cc}&&[^\\t\\n\\r]]");

    static Severity cosmeticIf(boolean cosmetic) {
        return cosmetic ? COSMETIC : OUTCOMES;
    }

    ChangeBuilder forFile() {
        return forElement("", "file");
    }

    ChangeBuilder forElement(String element, String kind) {
        ChangeBuilder builder =
                new ChangeBuilder(this, ChangeBuilder.truncate(element, 0, MAX_LENGTH), Map.of()).with("kind", kind);
        return earlierFile.equals(file) ? builder : builder.with("wasFile", earlierFile);
    }

    /** An immutable builder for a change. */
    record ChangeBuilder(ModelChangeReporter reporter, String element, Map<String, Object> details) {

        ChangeBuilder with(String key, String value) {
            return put(key, truncate(value, 0, MAX_LENGTH));
        }

        private ChangeBuilder withValue(String key, ModelProperty property) {
            return put(key, truncate(property.display(), 0, MAX_VALUE_LENGTH));
        }

        ChangeBuilder with(String key, int value) {
            return put(key, value);
        }

        ChangeBuilder with(String key, ModelDisplayNames.Name name) {
            ChangeBuilder builder = with(key, name.chinese());
            return name.english().equals(name.chinese()) ? builder : builder.with(key + ".en", name.english());
        }

        /** Adds the element's id in the earlier revision, if it differs. */
        ChangeBuilder withPreviousId(String id) {
            return id.equals(element) ? this : with("wasElement", id);
        }

        /** Adds a new element's significant properties, including those not visible in the diagram. */
        ChangeBuilder withProperties(List<ModelProperty> properties) {
            List<ModelProperty> significant =
                    properties.stream().filter(property -> !property.cosmetic()).toList();
            ChangeBuilder builder =
                    significant.size() > MAX_PROPERTIES ? with("more", significant.size() - MAX_PROPERTIES) : this;
            for (int i = 0; i < Math.min(significant.size(), MAX_PROPERTIES); i++) {
                ModelProperty property = significant.get(i);
                builder = builder.with(i + ".what", property.name()).withValue(i + ".is", property);
                builder = property.qualifier().isEmpty() ? builder : builder.with(i + ".which", property.qualifier());
            }
            return builder;
        }

        /** Adds the old and new values. Long ones are truncated around the span from first to last difference. */
        ChangeBuilder withValues(String before, String after) {
            int commonPrefix = Math.max(0, Arrays.mismatch(before.toCharArray(), after.toCharArray()));
            int from = Math.max(before.length(), after.length()) > MAX_LENGTH
                    ? Math.max(0, commonPrefix - MAX_LENGTH / 8)
                    : 0;
            int tail = 0;
            while (tail < Math.min(before.length(), after.length()) - commonPrefix
                    && before.charAt(before.length() - 1 - tail) == after.charAt(after.length() - 1 - tail)) {
                tail++;
            }
            int differing = Math.max(before.length(), after.length()) - tail - from;
            int length = Math.clamp(differing + MAX_LENGTH / 8, MAX_LENGTH, MAX_VALUE_LENGTH);
            return put("was", truncate(before, from, length)).put("is", truncate(after, from, length));
        }

        ChangeBuilder withValues(ModelProperty before, ModelProperty after) {
            return before.display().equals(after.display())
                    ? withValues(before.canonical(), after.canonical())
                    : withValues(before.display(), after.display());
        }

        void report(ModelProperty.Difference difference) {
            report(difference, cosmeticIf(difference.isCosmetic()));
        }

        void report(ModelProperty.Difference difference, Severity severity) {
            ModelProperty property = difference.either();
            ChangeBuilder setting = with("what", property.name()).with("which", property.qualifier());
            if (!difference.isAddedOrRemoved()) {
                setting.withValues(difference.before(), difference.after()).report("setting", severity);
            } else if (property.display().isEmpty()) {
                setting.report(difference.before() == null ? "setting-on" : "setting-off", severity);
            } else if (difference.before() == null) {
                setting.withValue("is", property).report("setting-new", severity);
            } else {
                setting.withValue("was", property).report("setting-gone", severity);
            }
        }

        void report(String code, Severity severity) {
            reporter.listener.accept(new Change(reporter.file, element, severity, "change." + code, details));
        }

        private ChangeBuilder put(String key, Object value) {
            Map<String, Object> copy = new TreeMap<>(details);
            copy.put(key, value);
            return new ChangeBuilder(reporter, element, copy);
        }

        private static String truncate(String text, int from, int length) {
            int end = Math.min(text.length(), from + length);
            String part = (from > 0 ? "…" : "") + text.substring(from, end) + (end < text.length() ? "…" : "");
            return INVISIBLE
                    .matcher(part)
                    .replaceAll(match -> "[U+%04X]".formatted(match.group().codePointAt(0)));
        }
    }
}
