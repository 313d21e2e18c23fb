package org.chancery;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.StreamSupport;
import org.chancery.RunningNode.Refused;
import org.chancery.console.shell.Texts;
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

    private final Texts texts = new Texts(List.of("org.chancery.nodes"));
    private final Terminal terminal;

    NodesCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    /** @param arguments the node's URL, the user name, then the subcommand */
    public static void main(String[] arguments) {
        System.exit(new NodesCommand(Terminal.ofProcess()).run(List.of(arguments)));
    }

    int run(List<String> arguments) {
        if (arguments.size() < 3 || arguments.get(1).isEmpty()) {
            terminal.err().println(say("usage"));
            return 1;
        }
        RunningNode node = new RunningNode(arguments.getFirst(), terminal);
        return node.as(arguments.get(1), () -> act(node, arguments.get(2), arguments.subList(3, arguments.size())));
    }

    private int act(RunningNode node, String order, List<String> given)
            throws IOException, InterruptedException, Refused {
        if (order.equals("list") && given.isEmpty()) {
            list(node.get(NODES));
        } else if (order.equals("propose") && !given.isEmpty()) {
            JsonNode answer = node.post(ORDERS, Map.of("changes", given));
            terminal.out().println(say("proposed", answer.path("number").asString()));
        } else if (order.equals("confirm") && given.size() == 1) {
            List<String> changes = changes(node.get(NODES), given.getFirst());
            changes.forEach(terminal.out()::println);
            node.post(ORDERS + "/" + given.getFirst() + "/confirm", Map.of("changes", changes));
            terminal.out().println(say("confirmed", given.getFirst()));
        } else if (order.equals("decline") && given.size() == 1) {
            node.post(ORDERS + "/" + given.getFirst() + "/decline", Map.of());
            terminal.out().println(say("declined", given.getFirst()));
        } else {
            terminal.err().println(say("usage"));
            return 1;
        }
        return 0;
    }

    private void list(JsonNode overview) {
        if (!overview.path("cluster").asBoolean()) {
            terminal.out().println(say("single"));
            return;
        }
        for (JsonNode node : overview.path("nodes")) {
            terminal.out()
                    .println(String.join(
                            "  ",
                            node.path("id").asString(),
                            node.path("address").asString(),
                            say(node.path("votes").asBoolean() ? "votes" : "joining"),
                            node.path("fingerprint").asString(),
                            say(NodeRole.valueOf(node.path("role").asString()).word())));
        }
        JsonNode version = overview.path("version");
        terminal.out()
                .println(say(
                        "version",
                        version.path("inForce").asInt(),
                        version.path("newest").asInt()));
        for (JsonNode order : overview.path("orders")) {
            terminal.out().println();
            terminal.out()
                    .println(say(
                            "order",
                            order.path("number").asString(),
                            say("state." + order.path("state").asString()),
                            order.path("proposed").path("node").asString()));
            lines(order).forEach(line -> terminal.out().println("  " + line));
        }
    }

    private List<String> changes(JsonNode overview, String number) throws Refused {
        return StreamSupport.stream(overview.path("orders").spliterator(), false)
                .filter(order -> order.path("number").asString().equals(number))
                .findFirst()
                .map(NodesCommand::lines)
                .orElseThrow(() -> new Refused(say("unknown", number)));
    }

    private static List<String> lines(JsonNode order) {
        return StreamSupport.stream(order.path("changes").spliterator(), false)
                .map(JsonNode::asString)
                .toList();
    }

    private String say(String key, Object... values) {
        return texts.getTranslation(key, terminal.locale(), values);
    }
}
