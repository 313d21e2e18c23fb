package org.chancery.engine;

import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * What differs between two editions of a service. Every difference in meaning is told, and is cosmetic only if it is known
 * to be; how a file is spelt is no difference. For any thread.
 */
public interface Comparisons {

    /**
     * Writes nothing; the gravest first. Beyond 500 of one severity, a last one says how many more there are. For those who
     * may read {@link Drafts}.
     */
    List<Change> between(Actor actor, ModelFiles before, ModelFiles after);

    /** The gravest first. */
    enum Severity {
        /** Cases that stand there could not be migrated as they are, or would never go on; or nobody can tell. */
        BREAKS_RUNNING_CASES,
        CHANGES_OUTCOMES,
        /** Names, the drawing, scenarios: no case takes another course. Never the words of a form. */
        COSMETIC
    }

    /**
     * @param file its name in the later edition, if that has it
     * @param element id of the element, rule or column, key of the field or text; empty for the file as a whole
     * @param code key of its sentence in the message bundle
     * @param details strings and whole numbers for that sentence; {@code KEY.en} is the English of {@code KEY}. In a table,
     *     {@code decision} is its id, and {@code row} and {@code column} count from 1. {@code wasFile}, {@code wasElement},
     *     {@code wasDecision}, {@code wasRow} and {@code wasColumn} say where it stood in the earlier edition.
     */
    record Change(String file, String element, Severity severity, String code, Map<String, Object> details) {

        /** For how many it stands: one, unless it says how many more there are. */
        public int count() {
            return code.equals("change.more") ? ((Number) details.get("count")).intValue() : 1;
        }

        /** Plain text, in English or else in Chinese. */
        public String sentence(Locale locale) {
            return new ChangeWords(this, locale).sentence();
        }

        /** What something new brings along, or a row held: one line for each setting or cell. Often none. */
        public List<String> particulars(Locale locale) {
            return new ChangeWords(this, locale).particulars();
        }
    }
}
