package org.chancery.features.voting.engine;

import java.text.MessageFormat;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.stream.Collectors;
import org.chancery.engine.api.account.AccountService;
import org.chancery.engine.api.account.IdentityBindingService;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.node.EngineServices;
import org.chancery.engine.api.notification.NotificationService;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.features.voting.ElectionService.Election;
import org.chancery.features.voting.ElectionService.Round;
import org.chancery.features.voting.ElectionService.Turn;

/**
 * Tells trustees by e-mail that it is their turn: when a round begins, and then after an hour and daily. A user
 * gets one reminder an hour, so the second attempt reaches whoever had one for the round before. A new leader starts
 * afresh.
 */
final class TrusteeReminder implements Runnable {

    private static final Duration SECOND_ATTEMPT = Duration.ofMinutes(61);
    private static final Duration INTERVAL = Duration.ofDays(1);

    private record OpenRound(String election, Round round) {}

    private final ModuleContext context;
    private final DefaultElectionService elections;
    private final Map<OpenRound, Instant> nextAttempts = new HashMap<>();

    TrusteeReminder(ModuleContext context, DefaultElectionService elections) {
        this.context = context;
        this.elections = elections;
    }

    @Override
    public synchronized void run() {
        List<OpenRound> open = elections.listActive().stream()
                .flatMap(election -> election.round().map(round -> new OpenRound(election.id(), round)).stream())
                .toList();
        nextAttempts.keySet().retainAll(open);
        Instant now = context.clock().instant();
        for (OpenRound round : open) {
            if (!nextAttempts.getOrDefault(round, now).isAfter(now)) {
                remind(elections.get(round.election()));
                nextAttempts.put(round, now.plus(nextAttempts.containsKey(round) ? INTERVAL : SECOND_ATTEMPT));
            }
        }
    }

    private void remind(Election election) {
        EngineServices services = context.services().direct();
        for (UserAccount account : services.service(AccountService.class).findManagedByAnyMember()) {
            if (account.enabled() && account.email().isPresent()) {
                elections
                        .findTurn(election, account.actor())
                        .ifPresent(turn -> services.service(IdentityBindingService.class)
                                .addReminder(account.personId(), compose(turn)));
            }
        }
    }

    private static Map<String, String> compose(Turn turn) {
        return NotificationService.LANGUAGES.stream().collect(Collectors.toMap(language -> language, language -> {
            ResourceBundle texts =
                    ResourceBundle.getBundle("org.chancery.features.voting.messages", Locale.forLanguageTag(language));
            return MessageFormat.format(
                    texts.getString("trustee.turn"),
                    turn.election().terms().name().replaceAll("\\p{Cc}", " "),
                    texts.getString("trustee." + turn.round()));
        }));
    }
}
