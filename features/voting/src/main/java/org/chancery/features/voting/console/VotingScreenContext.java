package org.chancery.features.voting.console;

import com.vaadin.flow.i18n.I18NProvider;
import java.time.Clock;
import java.util.Locale;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.voting.ElectionService;
import org.chancery.features.voting.ElectionService.Election;
import org.chancery.features.voting.ElectionService.Phase;
import org.springframework.stereotype.Component;

/** The services that the screens share. */
@Component
record VotingScreenContext(
        Engine engine, ErrorMessages errors, DateTimeFormats time, UiChangeBroadcaster changes, Clock clock) {

    ElectionService elections() {
        return engine.service(ElectionService.class);
    }

    /** Returns the election's state in one phrase: the outcome, the end of voting, or else its phase. */
    String describeStatus(Election election, Locale locale) {
        return election.terms()
                .reporting()
                .findAnnouncement(locale)
                .map(outcome -> I18NProvider.translate(locale, "election.outcome", outcome))
                .orElseGet(() -> election.phase() == Phase.OPEN
                        ? I18NProvider.translate(
                                locale,
                                "election.open-until",
                                time.dateTime(election.closesAt().orElseThrow(), locale))
                        : I18NProvider.translate(locale, "election.phase." + election.phase()));
    }
}
