package org.chancery.features.city.console.dashboard;

import jakarta.annotation.security.PermitAll;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.chancery.console.account.CurrentUser;
import org.chancery.features.city.tiles.MapTileClient;
import org.chancery.features.city.tiles.MapTileProperties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/**
 * Relays the tiles of the office's map service to the city's users. So the Content-Security-Policy needs no other origin,
 * and browsers never see the service's key. Not a public API.
 */
@RestController
@PermitAll
class MapTileController {

    private static final Logger LOG = LoggerFactory.getLogger(MapTileController.class);

    private final CityMapSnapshotCache snapshots;
    private final MapTileClient tiles;

    /** An outage is logged once a minute, not for each tile. */
    private final AtomicLong loggedMinute = new AtomicLong();

    MapTileController(CityMapSnapshotCache snapshots, MapTileProperties settings) {
        this.snapshots = snapshots;
        this.tiles = new MapTileClient(settings);
    }

    /** Answers 204 if there is no such tile, and 502 if the service fails. */
    @GetMapping("/city-feed/tiles/{zoom}/{x}/{y}")
    ResponseEntity<byte[]> tile(@PathVariable int zoom, @PathVariable int x, @PathVariable int y) {
        snapshots.readModel(CurrentUser.actor()); // checks the user's permission
        try {
            return tiles.find(zoom, x, y)
                    .map(tile -> ResponseEntity.ok()
                            .cacheControl(
                                    CacheControl.maxAge(Duration.ofDays(1)).cachePrivate())
                            .contentType(MediaType.valueOf(tile.mediaType()))
                            .body(tile.content()))
                    .orElseGet(() -> ResponseEntity.noContent().build());
        } catch (IOException e) {
            long minute = TimeUnit.SECONDS.toMinutes(snapshots.now().getEpochSecond());
            if (loggedMinute.getAndSet(minute) != minute) {
                LOG.warn("The map service in chancery.city.tiles.url gave no tile: {}", e.getMessage());
            }
            return ResponseEntity.status(HttpStatus.BAD_GATEWAY).build();
        }
    }
}
