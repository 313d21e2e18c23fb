package org.chancery.console.observability;

import org.chancery.console.shell.MessageBundles;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineAvailability;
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
    private final MessageBundles texts;

    NodeHealthIndicator(Engine engine, MessageBundles texts) {
        this.engine = engine;
        this.texts = texts;
    }

    @Override
    public Health health() {
        EngineAvailability availability = engine.availability();
        return (canServe(availability) ? Health.up() : Health.outOfService())
                .withDetail("state", availability.name())
                .withDetail(
                        "meaning",
                        texts.getTranslation("availability." + availability + ".long", LocaleContextHolder.getLocale()))
                .build();
    }

    private boolean canServe(EngineAvailability availability) {
        return switch (availability) {
            case OPEN, NO_SUBJECT_KEYS, STANDBY -> true;
            case DISK_FULL -> engine.ledger().status().quorum(); // otherwise its voter has stepped aside
            case CATCHING_UP, NO_DATABASE, NO_QUORUM, DIVERGED -> false;
        };
    }
}
