package org.chancery.console.organisation;

import com.vaadin.flow.component.Component;
import java.text.Collator;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.MessageBundles;
import org.chancery.engine.api.account.OrganisationService;

/** The dependencies of the organisation and substitution views. */
public record OrganisationViewContext(
        OrganisationService organisationService,
        ErrorMessages errors,
        DisplayNameResolver people,
        MessageBundles texts) {

    /**
     * Creates the task panel section that shows substitution and four-eyes restrictions and offers a handover.
     *
     * @param onHandedOver called when the task has been handed over
     */
    public Component handoverPanel(
            String taskId, OrganisationService.TaskPermissions handling, Consumer<MessageBanner> onHandedOver) {
        return new TaskHandoverPanel(this, taskId, handling, onHandedOver);
    }

    /** Staff without an account on this node are distinguished by the end of their pseudonym. */
    String personName(String personId, Locale locale) {
        return people.name(personId, locale)
                .orElseGet(() -> texts.getTranslation(people.placeholderKey(personId), locale) + " "
                        + personId.substring(Math.max(0, personId.length() - 4)));
    }

    String organisationName(String code, Locale locale) {
        return texts.find("org." + code, locale).orElse(code);
    }

    Comparator<String> nameComparator(Locale locale) {
        return Comparator.comparing(person -> personName(person, locale), Collator.getInstance(locale));
    }

    List<String> sortByName(Collection<String> personIds, Locale locale) {
        return personIds.stream().sorted(nameComparator(locale)).toList();
    }
}
