package org.chancery.console.notifications;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.console.shell.CaseWording;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.shell.NextActionFormatter;
import org.chancery.engine.api.cases.CaseService.Status;
import org.chancery.engine.api.cases.NextAction;
import org.chancery.engine.api.notification.NotificationService.CaseNotification;
import org.chancery.engine.api.notification.NotificationService.Kind;

/** Formats notifications, with the same wording on screen and in every channel. */
public record NotificationFormatter(MessageBundles texts, DateTimeFormats time) {

    private static final Set<Kind> REQUESTS = Set.of(Kind.ASKED, Kind.TASK, Kind.REMINDER);

    /**
     * Returns a one-line summary of the event.
     *
     * @param modelTexts the texts of the case's model, whose {@code outcome.STATUS} names the outcome
     */
    public String title(CaseNotification notification, Map<String, String> modelTexts, Locale locale) {
        String outcome =
                CaseWording.status(modelTexts, notification.status(), key -> texts.getTranslation(key, locale));
        boolean redundant = notification.kind() == Kind.CLOSED
                && outcome.equals(texts.getTranslation("status." + Status.COMPLETED, locale));
        String title = texts.getTranslation(
                redundant ? "notification.closed-plain" : "notification." + notification.kind(), locale, outcome);
        return notification.action().isEmpty() || REQUESTS.contains(notification.kind())
                ? title
                : texts.getTranslation("notification.action.title", locale, title);
    }

    /**
     * Describes the next step and its deadline.
     *
     * @param modelTexts the texts of the case's model: {@code notice.KIND} replaces the default text, and
     *     {@code status.STATUS} is added when the status changes, and {@code appeal} after an adverse decision
     */
    public List<String> sentences(CaseNotification notification, Map<String, String> modelTexts, Locale locale) {
        if (notification.kind() == Kind.NOTICE) {
            return List.of(notification.texts().get(locale.getLanguage().equals("en") ? "en" : "zh-CN"));
        }
        List<String> sentences = new ArrayList<>();
        if (notification.action().isPresent()) {
            NextActionFormatter actions = new NextActionFormatter(texts, time, modelTexts, locale);
            NextAction action = notification.action().get();
            sentences.add(texts.getTranslation("notification.action", locale, actions.name(action)));
            sentences.addAll(actions.deadline(action));
        } else {
            sentences.add(modelTexts.getOrDefault(
                    "notice." + notification.kind(),
                    texts.getTranslation("notification." + notification.kind() + ".next", locale)));
        }
        if (Set.of(Kind.ASKED, Kind.DECIDED, Kind.CLOSED).contains(notification.kind())) {
            Optional.ofNullable(modelTexts.get("status." + notification.status()))
                    .ifPresent(sentences::add);
            if (Set.of(Status.REFUSED, Status.GRANTED_IN_PART).contains(notification.status())) {
                sentences.add(modelTexts.getOrDefault("appeal", texts.getTranslation("case.appeal.text", locale)));
            }
        }
        if (notification.action().isPresent()) {
            return sentences;
        }
        String dueKey = REQUESTS.contains(notification.kind()) ? "notification.by.you" : "notification.by.office";
        notification
                .due()
                .ifPresent(due -> sentences.add(texts.getTranslation(dueKey, locale, time.dateTime(due, locale))));
        if (notification.kind() == Kind.LATE && notification.due().isEmpty()) {
            sentences.add(texts.getTranslation("notification.by.overdue", locale));
        }
        return sentences;
    }
}
