package org.chancery.console.operations;

import org.chancery.console.shell.Texts;
import org.chancery.engine.Availability;
import org.chancery.engine.Engine;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Reports readiness: whether this node can serve reads, and writes either itself or through the leader. If the disk is
 * full and no other node can take over, reads still work, so the node stays ready.
 */
@Component
class NodeHealthIndicator implements HealthIndicator {

    private final Engine engine;
    private final Texts texts;

    NodeHealthIndicator(Engine engine, Texts texts) {
        this.engine = engine;
        this.texts = texts;
    }

    @Override
    public Health health() {
        Availability now = engine.availability();
        return (serves(now) ? Health.up() : Health.outOfService())
                .withDetail("state", now.name())
                .withDetail(
                        "meaning",
                        texts.getTranslation("availability." + now + ".long", LocaleContextHolder.getLocale()))
                .build();
    }

    private boolean serves(Availability now) {
        return switch (now) {
            case OPEN, NO_PERSON_KEYS, STANDBY -> true;
            case DISK_FULL -> engine.ledger().status().quorum(); // otherwise its voter has stepped aside
            case CATCHING_UP, NO_DATABASE, NO_QUORUM, DIVERGED -> false;
        };
    }
}
