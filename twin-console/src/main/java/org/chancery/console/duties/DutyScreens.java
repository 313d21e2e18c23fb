package org.chancery.console.duties;

import com.vaadin.flow.component.Component;
import java.text.Collator;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.chancery.console.access.People;
import org.chancery.console.shell.Notice;
import org.chancery.console.shell.Refusals;
import org.chancery.console.shell.Texts;
import org.chancery.engine.Duties;

/** The dependencies of the organisation and substitution views. */
public record DutyScreens(Duties duties, Refusals refusals, People people, Texts texts) {

    /**
     * Creates the task panel section that shows substitution and four-eyes restrictions and offers a handover.
     *
     * @param gone called when the task has been handed over
     */
    public Component handover(String taskId, Duties.Handling handling, Consumer<Notice> gone) {
        return new HandoverPanel(this, taskId, handling, gone);
    }

    /** Staff without an account on this node are distinguished by the end of their pseudonym. */
    String name(String personId, Locale locale) {
        return people.name(personId, locale)
                .orElseGet(() -> texts.getTranslation(people.unnamed(personId), locale) + " "
                        + personId.substring(Math.max(0, personId.length() - 4)));
    }

    String organisation(String code, Locale locale) {
        return texts.find("org." + code, locale).orElse(code);
    }

    Comparator<String> byName(Locale locale) {
        return Comparator.comparing(person -> name(person, locale), Collator.getInstance(locale));
    }

    List<String> byName(Collection<String> personIds, Locale locale) {
        return personIds.stream().sorted(byName(locale)).toList();
    }
}
