package org.chancery.console.operations;

import org.chancery.console.shell.Texts;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.Members;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.i18n.LocaleContextHolder;

/**
 * Reports the health of a log-only node. A healthy one has the status {@code LOG_ONLY}, which does not lower its
 * overall health but makes readiness probes route no users to it.
 */
public final class LogOnlyHealthIndicator implements HealthIndicator {

    private final Ledger ledger;
    private final Texts texts;

    public LogOnlyHealthIndicator(Ledger ledger, Texts texts) {
        this.ledger = ledger;
        this.texts = texts;
    }

    @Override
    public Health health() {
        Members members = ledger.members().orElseThrow();
        if (!members.roster().isLogOnly(members.self())) {
            return told(Health.outOfService(), "health.log-only.no-more");
        }
        return ledger.status().quorum()
                ? told(Health.status("LOG_ONLY"), "health.log-only")
                : told(Health.outOfService(), "health.log-only.no-quorum");
    }

    private Health told(Health.Builder health, String key) {
        return health.withDetail("meaning", texts.getTranslation(key, LocaleContextHolder.getLocale()))
                .build();
    }
}
