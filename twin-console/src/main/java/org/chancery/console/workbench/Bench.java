package org.chancery.console.workbench;

import java.util.Locale;
import org.chancery.console.access.People;
import org.chancery.console.shell.LiveChanges;
import org.chancery.console.shell.ModelTexts;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Refusals;
import org.chancery.console.shell.Texts;
import org.chancery.engine.Engine;
import org.chancery.engine.Workbench;

/** What every screen of the workbench asks. */
public record Bench(
        Engine engine,
        Texts texts,
        ModelTexts models,
        Refusals refusals,
        People people,
        OfficeTime time,
        LiveChanges live) {

    public Workbench workbench() {
        return engine.workbench();
    }

    public String person(String personId, Locale locale) {
        return people.name(personId, locale).orElseGet(() -> texts.getTranslation(people.unnamed(personId), locale));
    }

    /** The title of its newest version, or else its key. */
    public String service(String key, Locale locale) {
        return engine.models().versions().stream()
                .filter(version -> version.key().equals(key))
                .findFirst()
                .map(newest -> models.of(newest.definitionId(), locale).get("title"))
                .orElse(key);
    }
}
