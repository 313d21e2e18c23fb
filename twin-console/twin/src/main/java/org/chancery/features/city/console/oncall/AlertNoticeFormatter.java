package org.chancery.features.city.console.oncall;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.console.shell.MessageBundles;
import org.chancery.features.alerts.AlertService;
import org.chancery.features.alerts.OnCallService.Notice;
import org.chancery.features.city.twin.DigitalTwin;

/**
 * Describes an alert for people outside the console. It includes no reading, and does not name a household's device.
 *
 * @param consoleUrl empty if it is not configured
 */
record AlertNoticeFormatter(MessageBundles texts, DigitalTwin twin, String consoleUrl) {

    /** Staff accounts have no language, so messages have both. */
    static final List<Locale> LANGUAGES = List.of(Locale.SIMPLIFIED_CHINESE, Locale.ENGLISH);

    String summary(Notice notice, Locale locale) {
        AlertService.Alert alert = notice.alert();
        return texts.getTranslation(
                "on-call.summary",
                locale,
                alert.priority(),
                texts.find("alert.rule." + alert.rule(), locale)
                        .or(() -> twin.domains().findText("alert.rule." + alert.rule(), locale))
                        .orElse(alert.rule()),
                twin.publicName(alert.subject(), locale.toLanguageTag())
                        .orElseGet(() -> texts.getTranslation("on-call.unnamed", locale)),
                texts.getTranslation("act." + notice.cause().transition(), locale));
    }

    /** Returns a line for each language, then the link. */
    String describe(Notice notice) {
        return Stream.concat(LANGUAGES.stream().map(locale -> summary(notice, locale)), link(notice).stream())
                .collect(Collectors.joining("\n"));
    }

    Optional<String> link(Notice notice) {
        return Optional.of(consoleUrl)
                .filter(url -> !url.isEmpty())
                .map(url -> url.replaceAll("/$", "") + "/city?alert="
                        + notice.alert().id());
    }
}
