package org.chancery.engine.api.workbench;

import static org.chancery.engine.api.Actor.Role.ADMINISTRATOR;
import static org.chancery.engine.api.Actor.Role.ANALYST;
import static org.chancery.engine.api.Actor.Role.AUDITOR;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Permission;
import org.chancery.engine.api.model.ModelFiles;

/**
 * Compares two revisions of a service. Every semantic difference is reported, and is classed as cosmetic only if it is
 * known to be. File formatting is ignored. Thread-safe.
 */
public interface ModelDiffService {

    /**
     * Returns the changes, most severe first. After 500 changes of one severity, a final entry gives the number
     * omitted. Read-only; requires read access to {@link DraftService}.
     */
    @Permission(
            roles = {ANALYST, ADMINISTRATOR, AUDITOR},
            denial = "workbench.analysts-only")
    List<Change> compare(Actor actor, ModelFiles before, ModelFiles after);

    /** The impact of a change, most severe first. */
    enum Severity {
        /** Cases waiting there could not be migrated as they are or would be stuck, or the impact is unknown. */
        BREAKS_RUNNING_CASES,
        CHANGES_OUTCOMES,
        /** Names, layout or scenarios: no case takes a different path. Form wording is never cosmetic. */
        COSMETIC
    }

    /**
     * @param file the file name in the later revision, if it exists there
     * @param element element, rule or column id, or field or text key; empty for the whole file
     * @param code the message bundle key
     * @param details string and integer message arguments; {@code KEY.en} is the English version of {@code KEY}. For a
     *     table, {@code decision} is its id, and {@code row} and {@code column} start at 1. {@code wasFile},
     *     {@code wasElement}, {@code wasDecision}, {@code wasRow} and {@code wasColumn} give the location in the
     *     earlier revision.
     */
    record Change(String file, String element, Severity severity, String code, Map<String, Object> details) {

        /** Returns the number of changes this entry represents: 1, unless it summarises omitted changes. */
        public int count() {
            return code.equals("change.more") && details.get("count") instanceof Number count ? count.intValue() : 1;
        }

        /** Returns a plain-text description, in English for an English locale and otherwise in Chinese. */
        public String message(Locale locale) {
            return new ModelChangeFormatter(this, locale).message();
        }

        /** Returns one line per setting of an added element or per cell of a row. Often empty. */
        public List<String> detailLines(Locale locale) {
            return new ModelChangeFormatter(this, locale).detailLines();
        }
    }
}
