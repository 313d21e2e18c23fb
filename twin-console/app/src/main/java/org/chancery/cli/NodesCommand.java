package org.chancery.cli;

import java.util.List;
import java.util.Map;
import org.chancery.ledger.NodeRole;
import org.chancery.terminal.CliTerminal;
import org.chancery.terminal.NodeApiClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** The command-line equivalent of the 'Nodes' page. */
@Command(name = "nodes", description = "List or change the nodes of a running cluster.")
final class NodesCommand {

    private static final String NODES = "/api/nodes";
    private static final String PROPOSALS = NODES + "/proposals";
    private static final String NUMBER_HELP = "The proposal's number.";
    private static final String CHANGE_HELP = "One quoted change: the line printed by `join`, `remove voter-N`,"
            + " `role voter-N engine|standby|log-only`, `enable FEATURE` or `upgrade [MODULE] VERSION`."
            + " Add and remove together to replace a node.";

    @Mixin
    private final NodeApiClient client;

    private final CliTerminal terminal;

    NodesCommand(CliTerminal terminal) {
        this.terminal = terminal;
        this.client = new NodeApiClient(terminal);
    }

    @Command(name = "propose", description = "Propose a membership change.")
    void propose(@Parameters(paramLabel = "CHANGE", arity = "1..*", description = CHANGE_HELP) List<String> changes)
            throws InterruptedException {
        JsonNode response = client.post(PROPOSALS, Map.of("changes", changes));
        terminal.print("proposal.proposed", response.path("number").asString());
    }

    @Command(name = "confirm", description = "Print and confirm what another administrator proposed on another node.")
    void confirm(@Parameters(paramLabel = "NUMBER", description = NUMBER_HELP) String number)
            throws InterruptedException {
        List<String> changes = client.get(NODES)
                .path("proposals")
                .valueStream()
                .filter(proposal -> proposal.path("number").asString().equals(number))
                .findFirst()
                .map(NodesCommand::lines)
                .orElseThrow(() -> terminal.failure("proposal.unknown", number));
        changes.forEach(terminal.out()::println);
        client.post(PROPOSALS + "/" + number + "/confirm", Map.of("changes", changes));
        terminal.print("proposal.confirmed", number);
    }

    @Command(name = "decline", description = "Decline or withdraw a proposal.")
    void decline(@Parameters(paramLabel = "NUMBER", description = NUMBER_HELP) String number)
            throws InterruptedException {
        client.post(PROPOSALS + "/" + number + "/decline", Map.of());
        terminal.print("proposal.declined", number);
    }

    @Command(name = "list", description = "List the nodes and the latest proposals.")
    void list() throws InterruptedException {
        JsonNode overview = client.get(NODES);
        if (!overview.path("cluster").asBoolean()) {
            terminal.print("nodes.single");
            return;
        }
        for (JsonNode node : overview.path("nodes")) {
            NodeRole role = NodeRole.valueOf(node.path("role").asString());
            terminal.out()
                    .println(String.join(
                            "  ",
                            node.path("id").asString(),
                            node.path("address").asString(),
                            terminal.message(node.path("votes").asBoolean() ? "nodes.votes" : "nodes.joining"),
                            node.path("fingerprint").asString(),
                            terminal.message("nodes." + role.label())));
        }
        JsonNode version = overview.path("version");
        terminal.print(
                "nodes.version",
                version.path("inForce").asInt(),
                version.path("newest").asInt());
        version.path("upgrades").forEach(change -> terminal.print("nodes.upgrade", change.asString()));
        for (JsonNode proposal : overview.path("proposals")) {
            terminal.out().println();
            terminal.print(
                    "proposal.summary",
                    proposal.path("number").asString(),
                    terminal.message("proposal.state." + proposal.path("state").asString()),
                    proposal.path("proposed").path("node").asString());
            lines(proposal).forEach(line -> terminal.out().println("  " + line));
        }
    }

    private static List<String> lines(JsonNode proposal) {
        return proposal.path("changes").valueStream().map(JsonNode::asString).toList();
    }
}
