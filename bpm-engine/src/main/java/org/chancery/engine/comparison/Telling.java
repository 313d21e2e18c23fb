package org.chancery.engine.comparison;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.chancery.engine.Comparisons.Change;
import org.chancery.engine.Comparisons.Severity;

/** Puts the differences of one file into {@link Change}s, whose details are described there. */
record Telling(String earlierFile, String file, Names names, Consumer<Change> listener) {

    static final Severity BREAKS = Severity.BREAKS_RUNNING_CASES;
    static final Severity OUTCOMES = Severity.CHANGES_OUTCOMES;
    static final Severity COSMETIC = Severity.COSMETIC;

    /** Characters of one value, and particulars of one change. */
    private static final int LONGEST = 400;

    private static final int MOST_PARTICULARS = 40;
    private static final Pattern UNSTORABLE = Pattern.compile("[\\p{Cs}\\x00]");

    static Severity cosmeticIf(boolean known) {
        return known ? COSMETIC : OUTCOMES;
    }

    About ofFile() {
        return about("", "file");
    }

    About about(String element, String kind) {
        About about = new About(this, About.cut(element, 0), Map.of()).with("kind", kind);
        return earlierFile.equals(file) ? about : about.with("wasFile", earlierFile);
    }

    /** A change in the making. Immutable. */
    record About(Telling telling, String element, Map<String, Object> details) {

        About with(String key, String value) {
            return put(key, cut(value, 0));
        }

        About with(String key, int value) {
            return put(key, value);
        }

        About with(String key, Names.Name name) {
            About told = with(key, name.chinese());
            return name.english().equals(name.chinese()) ? told : told.with(key + ".en", name.english());
        }

        /** For what has another id in the earlier edition. */
        About formerly(String id) {
            return id.equals(element) ? this : with("wasElement", id);
        }

        /** What something new brings along, seen or not. */
        About withParticulars(List<Fact> facts) {
            List<Fact> telling = facts.stream().filter(fact -> !fact.cosmetic()).toList();
            About told = telling.size() > MOST_PARTICULARS ? with("more", telling.size() - MOST_PARTICULARS) : this;
            for (int i = 0; i < Math.min(telling.size(), MOST_PARTICULARS); i++) {
                Fact fact = telling.get(i);
                told = told.with(i + ".what", fact.term()).with(i + ".is", fact.shown());
                told = fact.which().isEmpty() ? told : told.with(i + ".which", fact.which());
            }
            return told;
        }

        /** Long values are cut around the place where they part. */
        About withValues(String was, String is) {
            int same = Math.max(0, Arrays.mismatch(was.toCharArray(), is.toCharArray()));
            int from = Math.max(was.length(), is.length()) > LONGEST ? Math.max(0, same - LONGEST / 8) : 0;
            return put("was", cut(was, from)).put("is", cut(is, from));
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
                setting.with("is", fact.shown()).tell("setting-new", severity);
            } else {
                setting.with("was", fact.shown()).tell("setting-gone", severity);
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

        /** Half a character, which a cut or the file may hold, could not be stored. */
        private static String cut(String text, int from) {
            int end = Math.min(text.length(), from + LONGEST);
            String part = (from > 0 ? "…" : "") + text.substring(from, end) + (end < text.length() ? "…" : "");
            return UNSTORABLE.matcher(part).replaceAll("\uFFFD");
        }
    }
}
