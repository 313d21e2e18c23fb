package org.chancery.features.voting.engine;

import java.text.MessageFormat;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.engine.api.account.AccountService;
import org.chancery.engine.api.account.IdentityBindingService;
import org.chancery.engine.api.node.EngineServices;
import org.chancery.engine.api.notification.NotificationService;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.features.voting.ElectionService.Phase;
import org.chancery.features.voting.engine.ElectionRepository.StoredElection;

/**
 * Tells the voters who have an account that voting has opened. A new leader starts afresh, so a voter may be
 * told twice, but a restart loses no message.
 */
final class VoterNotifier implements Runnable {

    /** Each message is a commit, and the leader has other tasks. */
    private static final int VOTERS_PER_RUN = 50;

    private final ModuleContext context;
    private final CredentialAuthority credentials;
    private final Set<String> announced = new HashSet<>();
    private final Deque<Runnable> unsent = new ArrayDeque<>();

    VoterNotifier(ModuleContext context, CredentialAuthority credentials) {
        this.context = context;
        this.credentials = credentials;
    }

    @Override
    public synchronized void run() {
        List<StoredElection> active =
                context.transactions().run(connection -> new ElectionRepository(connection).findActive());
        for (StoredElection election : active) {
            if (election.phase() == Phase.OPEN && !announced.contains(election.id())) {
                Map<String, String> texts = compose(election.terms().name());
                credentials.listIdentifiers(election.terms()).forEach(voter -> unsent.add(() -> tell(voter, texts)));
                announced.add(election.id());
            }
        }
        for (int sent = 0; sent < VOTERS_PER_RUN && !unsent.isEmpty(); sent++) {
            unsent.remove().run();
        }
    }

    private void tell(String identifier, Map<String, String> texts) {
        EngineServices services = context.services().direct();
        services.service(AccountService.class)
                .findByIdentifier(identifier)
                .ifPresent(account ->
                        services.service(IdentityBindingService.class).addReminder(account.personId(), texts));
    }

    private static Map<String, String> compose(String name) {
        return NotificationService.LANGUAGES.stream()
                .collect(Collectors.toMap(
                        language -> language,
                        language -> MessageFormat.format(
                                ResourceBundle.getBundle(
                                                "org.chancery.features.voting.messages",
                                                Locale.forLanguageTag(language))
                                        .getString("election.opened"),
                                name.replaceAll("\\p{Cc}", " "))));
    }
}
