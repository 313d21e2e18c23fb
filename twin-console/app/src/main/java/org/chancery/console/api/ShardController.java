package org.chancery.console.api;

import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shards.ShardSummary;
import org.chancery.engine.api.node.ShardRegistry;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Serves the shards as JSON, for administrators and {@code ./chancery shards}. */
@RestController
@RolesAllowed("ADMINISTRATOR")
@RequestMapping("/api/shards")
class ShardController {

    private final ShardRegistry shards;

    ShardController(ShardRegistry shards) {
        this.shards = shards;
    }

    /** Missing values become empty, so that the engine's validation reports them. */
    record CreateRequest(String name, List<String> jurisdictions) {
        CreateRequest {
            name = Objects.toString(name, "");
            jurisdictions = jurisdictions == null
                    ? List.of()
                    : jurisdictions.stream()
                            .map(code -> Objects.toString(code, ""))
                            .toList();
        }
    }

    @Operation(summary = "The shards; for administrators")
    @GetMapping
    List<ShardSummary> list() {
        return shards.all().stream().map(ShardSummary::of).toList();
    }

    /** Adds a shard permanently. Idempotent. */
    @Operation(summary = "Adds a shard permanently")
    @PostMapping
    CreateRequest add(@RequestBody CreateRequest shard) {
        shards.add(CurrentUser.actor(), shard.name(), Set.copyOf(shard.jurisdictions()));
        return shard;
    }
}
