package org.chancery;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.chancery.NodeApiClient.RejectedException;
import org.chancery.console.shell.MessageBundles;
import tools.jackson.databind.JsonNode;

/**
 * {@code ./chancery shards}: the command-line equivalent of the 'Shards' page. Calls a running node as an
 * administrator.
 *
 * <pre>
 * list
 * add NAME JURISDICTION…    cannot be undone
 * </pre>
 *
 * <p>Prompts for the password or reads it from {@code CHANCERY_PASSWORD}. Exits with 0 on success, or 1 on failure.
 */
public final class ShardsCommand {

    private static final String SHARDS = "/api/shards";

    private final MessageBundles texts =
            new MessageBundles(List.of("org.chancery.shards", "org.chancery.console.messages"));
    private final CliTerminal terminal;

    ShardsCommand(CliTerminal terminal) {
        this.terminal = terminal;
    }

    /** @param arguments the node's URL, the user name, then the subcommand */
    public static void main(String[] arguments) {
        System.exit(new ShardsCommand(CliTerminal.system()).run(List.of(arguments)));
    }

    int run(List<String> arguments) {
        boolean list = arguments.size() == 3 && arguments.get(2).equals("list");
        boolean add = arguments.size() > 4 && arguments.get(2).equals("add");
        if (!list && !add || arguments.get(1).isEmpty()) {
            terminal.err().println(message("usage"));
            return 1;
        }
        NodeApiClient node = new NodeApiClient(arguments.getFirst(), terminal);
        if (list) {
            return node.runAs(arguments.get(1), () -> list(node));
        }
        List<String> jurisdictions = arguments.subList(4, arguments.size());
        terminal.err().println(message("shards.sure.text", String.join(message("list.and"), jurisdictions)));
        return node.runAs(arguments.get(1), () -> add(node, arguments.get(3), jurisdictions));
    }

    private int add(NodeApiClient node, String name, List<String> jurisdictions)
            throws IOException, InterruptedException, RejectedException {
        node.post(SHARDS, Map.of("name", name, "jurisdictions", jurisdictions));
        terminal.out().println(message("added", name));
        return 0;
    }

    private int list(NodeApiClient node) throws IOException, InterruptedException, RejectedException {
        for (JsonNode shard : node.get(SHARDS)) {
            StringJoiner jurisdictions = new StringJoiner(message("list.and")).setEmptyValue(message("shard.others"));
            shard.path("jurisdictions").forEach(code -> jurisdictions.add(code.asString()));
            terminal.out()
                    .println(message(
                            "shard",
                            fieldOrDash(shard, "name"),
                            message("availability." + fieldOrDash(shard, "state")),
                            fieldOrDash(shard, "leader"),
                            fieldOrDash(shard, "entries"),
                            jurisdictions));
            if (shard.hasNonNull("trouble")) {
                terminal.out().println("  " + fieldOrDash(shard, "trouble"));
            }
        }
        return 0;
    }

    private static String fieldOrDash(JsonNode shard, String field) {
        return shard.hasNonNull(field) ? shard.path(field).asString() : "–";
    }

    private String message(String key, Object... values) {
        return texts.getTranslation(key, terminal.locale(), values);
    }
}
