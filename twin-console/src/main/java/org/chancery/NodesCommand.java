package org.chancery;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.StreamSupport;
import org.chancery.NodeApiClient.RejectedException;
import org.chancery.console.shell.MessageBundles;
import org.chancery.ledger.NodeRole;
import tools.jackson.databind.JsonNode;

/**
 * {@code ./chancery nodes}: the command-line equivalent of the 'Nodes' page. Calls a running node as an administrator.
 *
 * <pre>
 * list              list the nodes and the latest proposals
 * propose LINE…     one argument per change: as printed by join, or 'remove voter-N', 'role …', 'upgrade N'
 * confirm NUMBER    print the proposal, then confirm exactly those changes
 * decline NUMBER
 * </pre>
 *
 * <p>Prompts for the password or reads it from {@code CHANCERY_PASSWORD}. Exits with 0 on success, or 1 on failure.
 */
public final class NodesCommand {

    private static final String NODES = "/api/nodes";
    private static final String ORDERS = NODES + "/orders";

    private final MessageBundles texts = new MessageBundles(List.of("org.chancery.nodes"));
    private final CliTerminal terminal;

    NodesCommand(CliTerminal terminal) {
        this.terminal = terminal;
    }

    /** @param arguments the node's URL, the user name, then the subcommand */
    public static void main(String[] arguments) {
        System.exit(new NodesCommand(CliTerminal.system()).run(List.of(arguments)));
    }

    int run(List<String> arguments) {
        if (arguments.size() < 3 || arguments.get(1).isEmpty()) {
            terminal.err().println(message("usage"));
            return 1;
        }
        NodeApiClient node = new NodeApiClient(arguments.getFirst(), terminal);
        return node.runAs(
                arguments.get(1), () -> execute(node, arguments.get(2), arguments.subList(3, arguments.size())));
    }

    private int execute(NodeApiClient node, String order, List<String> args)
            throws IOException, InterruptedException, RejectedException {
        if (order.equals("list") && args.isEmpty()) {
            printOverview(node.get(NODES));
        } else if (order.equals("propose") && !args.isEmpty()) {
            JsonNode response = node.post(ORDERS, Map.of("changes", args));
            terminal.out().println(message("proposed", response.path("number").asString()));
        } else if (order.equals("confirm") && args.size() == 1) {
            List<String> changes = findChanges(node.get(NODES), args.getFirst());
            changes.forEach(terminal.out()::println);
            node.post(ORDERS + "/" + args.getFirst() + "/confirm", Map.of("changes", changes));
            terminal.out().println(message("confirmed", args.getFirst()));
        } else if (order.equals("decline") && args.size() == 1) {
            node.post(ORDERS + "/" + args.getFirst() + "/decline", Map.of());
            terminal.out().println(message("declined", args.getFirst()));
        } else {
            terminal.err().println(message("usage"));
            return 1;
        }
        return 0;
    }

    private void printOverview(JsonNode overview) {
        if (!overview.path("cluster").asBoolean()) {
            terminal.out().println(message("single"));
            return;
        }
        for (JsonNode node : overview.path("nodes")) {
            terminal.out()
                    .println(String.join(
                            "  ",
                            node.path("id").asString(),
                            node.path("address").asString(),
                            message(node.path("votes").asBoolean() ? "votes" : "joining"),
                            node.path("fingerprint").asString(),
                            message(NodeRole.valueOf(node.path("role").asString())
                                    .label())));
        }
        JsonNode version = overview.path("version");
        terminal.out()
                .println(message(
                        "version",
                        version.path("inForce").asInt(),
                        version.path("newest").asInt()));
        for (JsonNode order : overview.path("orders")) {
            terminal.out().println();
            terminal.out()
                    .println(message(
                            "order",
                            order.path("number").asString(),
                            message("state." + order.path("state").asString()),
                            order.path("proposed").path("node").asString()));
            lines(order).forEach(line -> terminal.out().println("  " + line));
        }
    }

    private List<String> findChanges(JsonNode overview, String number) throws RejectedException {
        return StreamSupport.stream(overview.path("orders").spliterator(), false)
                .filter(order -> order.path("number").asString().equals(number))
                .findFirst()
                .map(NodesCommand::lines)
                .orElseThrow(() -> new RejectedException(message("unknown", number)));
    }

    private static List<String> lines(JsonNode order) {
        return StreamSupport.stream(order.path("changes").spliterator(), false)
                .map(JsonNode::asString)
                .toList();
    }

    private String message(String key, Object... values) {
        return texts.getTranslation(key, terminal.locale(), values);
    }
}
