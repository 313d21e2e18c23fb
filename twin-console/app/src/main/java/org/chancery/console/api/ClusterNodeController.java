package org.chancery.console.api;

import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.Map;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.security.NodeTokenVerifier;
import org.chancery.engine.api.node.ClusterNodeService;
import org.chancery.engine.api.node.Engine;
import org.chancery.terminal.NodeApiClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Serves cluster membership as JSON, for {@code ./chancery nodes}. Each call sends the caller's credentials to this node,
 * which then attests their identity.
 */
@RestController
@RolesAllowed("ADMINISTRATOR")
@RequestMapping("/api/nodes")
class ClusterNodeController {

    private final Engine engine;
    private final NodeTokenVerifier nodeToken;

    ClusterNodeController(Engine engine, NodeTokenVerifier nodeToken) {
        this.nodeToken = nodeToken;
        this.engine = engine;
    }

    /** The lines of a membership change; see {@link org.chancery.ledger.MembershipChange}. */
    record Changes(List<String> changes) {
        Changes {
            changes = changes == null ? List.of() : List.copyOf(changes);
        }
    }

    @Operation(summary = "Lists the nodes and membership changes")
    @RolesAllowed({"ADMINISTRATOR", "AUDITOR"})
    @GetMapping
    ClusterNodeService.Overview overview() {
        return engine.nodes().overview(CurrentUser.actor());
    }

    @Operation(summary = "Proposes a membership change")
    @PostMapping("/proposals")
    Map<String, String> propose(
            @RequestBody Changes proposed,
            @RequestHeader(name = NodeApiClient.NODE_TOKEN_HEADER, defaultValue = "") String token) {
        nodeToken.verify(token);
        return Map.of("number", engine.nodes().propose(CurrentUser.actor(), proposed.changes()));
    }

    @Operation(summary = "Confirms a membership change as the second administrator")
    @PostMapping("/proposals/{number}/confirm")
    Map<String, String> confirm(
            @PathVariable String number,
            @RequestBody Changes reviewed,
            @RequestHeader(name = NodeApiClient.NODE_TOKEN_HEADER, defaultValue = "") String token) {
        nodeToken.verify(token);
        engine.nodes().confirm(CurrentUser.actor(), number, reviewed.changes());
        return Map.of("number", number);
    }

    @Operation(summary = "Declines a membership change")
    @PostMapping("/proposals/{number}/decline")
    Map<String, String> decline(@PathVariable String number) {
        engine.nodes().decline(CurrentUser.actor(), number);
        return Map.of("number", number);
    }
}
