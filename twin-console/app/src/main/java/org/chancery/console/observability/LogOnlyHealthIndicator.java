package org.chancery.console.observability;

import org.chancery.console.shell.MessageBundles;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.Ledger;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.i18n.LocaleContextHolder;

/**
 * Reports the health of a log-only node. A healthy one has the status {@code LOG_ONLY}, which does not lower its
 * overall health but makes readiness probes route no users to it.
 */
public final class LogOnlyHealthIndicator implements HealthIndicator {

    private final Ledger ledger;
    private final MessageBundles texts;

    public LogOnlyHealthIndicator(Ledger ledger, MessageBundles texts) {
        this.ledger = ledger;
        this.texts = texts;
    }

    @Override
    public Health health() {
        ClusterMessaging messaging = ledger.messaging().orElseThrow();
        if (!messaging.membership().isLogOnly(messaging.self())) {
            return withMeaning(Health.outOfService(), "health.log-only.no-more");
        }
        return ledger.status().quorum()
                ? withMeaning(Health.status("LOG_ONLY"), "health.log-only")
                : withMeaning(Health.outOfService(), "health.log-only.no-quorum");
    }

    private Health withMeaning(Health.Builder health, String key) {
        return health.withDetail("meaning", texts.getTranslation(key, LocaleContextHolder.getLocale()))
                .build();
    }
}
