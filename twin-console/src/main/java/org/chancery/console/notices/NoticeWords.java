package org.chancery.console.notices;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Texts;
import org.chancery.engine.Notices.Kind;
import org.chancery.engine.Notices.Notice;

/** Formats notifications, with the same wording on screen and in every channel. */
public record NoticeWords(Texts texts, OfficeTime time) {

    /** Returns a one-line summary of the event. */
    public String title(Notice notice, Locale locale) {
        String status = texts.getTranslation("status." + notice.status(), locale);
        return texts.getTranslation("notification." + notice.kind(), locale, status);
    }

    /**
     * Describes the next step and its deadline.
     *
     * @param own the texts of the case's model: {@code notice.KIND} replaces the default text, and
     *     {@code status.STATUS}, such as the legal remedy against a refusal, is added when the status changes
     */
    public List<String> sentences(Notice notice, Map<String, String> own, Locale locale) {
        List<String> sentences = new ArrayList<>();
        sentences.add(own.getOrDefault(
                "notice." + notice.kind(), texts.getTranslation("notification." + notice.kind() + ".next", locale)));
        if (Set.of(Kind.ASKED, Kind.DECIDED, Kind.CLOSED).contains(notice.kind())) {
            Optional.ofNullable(own.get("status." + notice.status())).ifPresent(sentences::add);
        }
        String by = notice.kind() == Kind.ASKED ? "notification.by.you" : "notification.by.office";
        notice.due().ifPresent(due -> sentences.add(texts.getTranslation(by, locale, time.minute(due, locale))));
        if (notice.kind() == Kind.LATE && notice.due().isEmpty()) {
            sentences.add(texts.getTranslation("notification.by.overdue", locale));
        }
        return sentences;
    }
}
