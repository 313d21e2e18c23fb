package org.chancery.console.shell;

import com.vaadin.flow.server.VaadinService;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.chancery.engine.api.cases.CaseService.Status;
import org.chancery.engine.api.cases.CaseService.Summary;
import org.chancery.engine.api.task.UserTaskService;

/**
 * Names a case and its outcome in the user's language, with the texts of its service. Where the case's version is not
 * known, the latest version's texts apply. Thread-safe.
 */
public record CaseWording(ModelTextCache models, MessageBundles messages) {

    /** Returns the application's instance. Needs a Vaadin session. */
    public static CaseWording current() {
        return VaadinService.getCurrent().getInstantiator().getOrCreate(CaseWording.class);
    }

    public String title(Summary summary, Locale locale) {
        return titleInService(summary.service(), summary.title(), locale);
    }

    /** Returns the title of the task's case. A called process has its own texts, which do not name the case. */
    public String title(UserTaskService.Task task, Locale locale) {
        return models.processName(task.definitionId()).key().equals(task.service())
                ? title(task.definitionId(), task.title(), locale)
                : titleInService(task.service(), task.title(), locale);
    }

    private String titleInService(String service, String stored, Locale locale) {
        return models.findLatestDefinition(service)
                .map(definitionId -> title(definitionId, stored, locale))
                .orElse(stored);
    }

    /**
     * Returns the pack's {@code caseTitle} with the case's subject in place of <code>{0}</code>, or else the subject.
     * A case without a subject has the title of its service.
     *
     * @param stored the title that the engine keeps: the value of the title field, or else the name of the process
     */
    public String title(String definitionId, String stored, Locale locale) {
        Map<String, String> texts = models.get(definitionId, locale);
        String process = models.processName(definitionId).name();
        if (stored.isEmpty() || stored.equals(process)) {
            return texts.getOrDefault("title", process);
        }
        return texts.getOrDefault("caseTitle", "{0}").replace("{0}", stored);
    }

    public String status(Summary summary, Locale locale) {
        Map<String, String> texts = models.findLatestDefinition(summary.service())
                .map(definitionId -> models.get(definitionId, locale))
                .orElse(Map.of());
        return status(texts, summary.status(), key -> messages.getTranslation(key, locale));
    }

    /**
     * Returns the pack's {@code outcome.STATUS}, or else the platform's word for the status.
     *
     * @param messages looks up console messages by key
     */
    public static String status(Map<String, String> modelTexts, Status status, UnaryOperator<String> messages) {
        return Optional.ofNullable(modelTexts.get("outcome." + status))
                .orElseGet(() -> messages.apply("status." + status));
    }
}
