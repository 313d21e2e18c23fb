package org.chancery.console.form;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.chancery.engine.api.Actor;

/** Supplies the choices of form fields that have a {@code lookup}. A feature implements it as a Spring bean. */
public interface SuggestionProvider {

    /**
     * Returns a few entries that the user may see.
     *
     * @param prefix what the user has typed so far; may be empty
     */
    List<Suggestion> suggest(Actor user, String source, String prefix);

    /**
     * Returns the applicant's own entries, if the source is such a list. A form offers them as a choice.
     *
     * @param applicant the user's person id, or the id of their principal
     */
    default List<Suggestion> listOwn(Actor user, String applicant, String source, Locale locale) {
        return List.of();
    }

    /** Returns the name of every entry by its key, if anyone may read the source. They are the options of a choice. */
    default Map<String, String> listOptions(String source, Locale locale) {
        return Map.of();
    }

    /** @param columns the values that the form may copy into other fields, as JSON types */
    record Suggestion(String key, String description, Map<String, Object> columns) {}
}
