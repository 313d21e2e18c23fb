package org.chancery.console.operations;

import org.chancery.console.shell.Texts;
import org.chancery.ledger.DiskSpace;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Reports whether there is enough free disk space for writes. */
@Component
public class RoomHealthIndicator implements HealthIndicator {

    private final DiskSpace disk;
    private final Texts texts;

    public RoomHealthIndicator(DiskSpace disk, Texts texts) {
        this.disk = disk;
        this.texts = texts;
    }

    @Override
    public Health health() {
        boolean low = disk.isLow();
        return (low ? Health.outOfService() : Health.up())
                .withDetail("freeBytes", disk.free())
                .withDetail("floorBytes", disk.floor())
                .withDetail(
                        "meaning",
                        texts.getTranslation(low ? "health.room.low" : "health.room", LocaleContextHolder.getLocale()))
                .build();
    }
}
