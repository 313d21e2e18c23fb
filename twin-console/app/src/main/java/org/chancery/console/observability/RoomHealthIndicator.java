package org.chancery.console.observability;

import org.chancery.console.shell.MessageBundles;
import org.chancery.ledger.DiskSpace;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Reports whether there is enough free disk space for writes. */
@Component
public class RoomHealthIndicator implements HealthIndicator {

    private final DiskSpace disk;
    private final MessageBundles texts;

    public RoomHealthIndicator(DiskSpace disk, MessageBundles texts) {
        this.disk = disk;
        this.texts = texts;
    }

    @Override
    public Health health() {
        boolean low = disk.isLow();
        return (low ? Health.outOfService() : Health.up())
                .withDetail("freeBytes", disk.free())
                .withDetail("floorBytes", disk.minFree())
                .withDetail(
                        "meaning",
                        texts.getTranslation(low ? "health.room.low" : "health.room", LocaleContextHolder.getLocale()))
                .build();
    }
}
