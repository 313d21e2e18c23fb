package org.chancery.engine.comparison;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.chancery.engine.Comparisons.Change;
import org.chancery.engine.Comparisons.Severity;

/** Reports each difference in one file as a {@link Change}, which documents the detail keys. */
record Telling(String earlierFile, String file, Names names, Consumer<Change> listener) {

    static final Severity BREAKS = Severity.BREAKS_RUNNING_CASES;
    static final Severity OUTCOMES = Severity.CHANGES_OUTCOMES;
    static final Severity COSMETIC = Severity.COSMETIC;

    /** Maximum length of a name, or of a value whose differing part is no longer than this. */
    private static final int LONGEST = 400;

    /** Maximum length of a value's differing part. Each is reported once, so the file sizes bound the total. */
    private static final int LONGEST_VALUE = 20_000;

    private static final int MOST_PARTICULARS = 40;

    /** Invisible and bidirectional control characters, and lone surrogates, which cannot be stored. */
    private static final Pattern UNSEEN = Pattern.compile("[\\p{Cs}\\p{Cf}\\p{Cc}&&[^\\t\\n\\r]]");

    static Severity cosmeticIf(boolean known) {
        return known ? COSMETIC : OUTCOMES;
    }

    About ofFile() {
        return about("", "file");
    }

    About about(String element, String kind) {
        About about = new About(this, About.cut(element, 0, LONGEST), Map.of()).with("kind", kind);
        return earlierFile.equals(file) ? about : about.with("wasFile", earlierFile);
    }

    /** An immutable builder for a change. */
    record About(Telling telling, String element, Map<String, Object> details) {

        About with(String key, String value) {
            return put(key, cut(value, 0, LONGEST));
        }

        private About withValue(String key, Fact fact) {
            return put(key, cut(fact.shown(), 0, LONGEST_VALUE));
        }

        About with(String key, int value) {
            return put(key, value);
        }

        About with(String key, Names.Name name) {
            About told = with(key, name.chinese());
            return name.english().equals(name.chinese()) ? told : told.with(key + ".en", name.english());
        }

        /** Adds the element's id in the earlier revision, if it differs. */
        About formerly(String id) {
            return id.equals(element) ? this : with("wasElement", id);
        }

        /** Adds a new element's significant properties, including those not visible in the diagram. */
        About withParticulars(List<Fact> facts) {
            List<Fact> telling = facts.stream().filter(fact -> !fact.cosmetic()).toList();
            About told = telling.size() > MOST_PARTICULARS ? with("more", telling.size() - MOST_PARTICULARS) : this;
            for (int i = 0; i < Math.min(telling.size(), MOST_PARTICULARS); i++) {
                Fact fact = telling.get(i);
                told = told.with(i + ".what", fact.term()).withValue(i + ".is", fact);
                told = fact.which().isEmpty() ? told : told.with(i + ".which", fact.which());
            }
            return told;
        }

        /** Adds the old and new values. Long ones are truncated around the span from first to last difference. */
        About withValues(String was, String is) {
            int same = Math.max(0, Arrays.mismatch(was.toCharArray(), is.toCharArray()));
            int from = Math.max(was.length(), is.length()) > LONGEST ? Math.max(0, same - LONGEST / 8) : 0;
            int tail = 0;
            while (tail < Math.min(was.length(), is.length()) - same
                    && was.charAt(was.length() - 1 - tail) == is.charAt(is.length() - 1 - tail)) {
                tail++;
            }
            int differing = Math.max(was.length(), is.length()) - tail - from;
            int length = Math.clamp(differing + LONGEST / 8, LONGEST, LONGEST_VALUE);
            return put("was", cut(was, from, length)).put("is", cut(is, from, length));
        }

        About withValues(Fact was, Fact is) {
            return was.shown().equals(is.shown())
                    ? withValues(was.exact(), is.exact())
                    : withValues(was.shown(), is.shown());
        }

        void tell(Fact.Difference difference) {
            tell(difference, cosmeticIf(difference.cosmetic()));
        }

        void tell(Fact.Difference difference, Severity severity) {
            Fact fact = difference.either();
            About setting = with("what", fact.term()).with("which", fact.which());
            if (!difference.cameOrWent()) {
                setting.withValues(difference.was(), difference.is()).tell("setting", severity);
            } else if (fact.shown().isEmpty()) {
                setting.tell(difference.was() == null ? "setting-on" : "setting-off", severity);
            } else if (difference.was() == null) {
                setting.withValue("is", fact).tell("setting-new", severity);
            } else {
                setting.withValue("was", fact).tell("setting-gone", severity);
            }
        }

        void tell(String code, Severity severity) {
            telling.listener.accept(new Change(telling.file, element, severity, "change." + code, details));
        }

        private About put(String key, Object value) {
            Map<String, Object> more = new TreeMap<>(details);
            more.put(key, value);
            return new About(telling, element, more);
        }

        private static String cut(String text, int from, int length) {
            int end = Math.min(text.length(), from + length);
            String part = (from > 0 ? "…" : "") + text.substring(from, end) + (end < text.length() ? "…" : "");
            return UNSEEN.matcher(part)
                    .replaceAll(one -> "[U+%04X]".formatted(one.group().codePointAt(0)));
        }
    }
}
