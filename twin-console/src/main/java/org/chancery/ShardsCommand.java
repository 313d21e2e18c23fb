package org.chancery;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.chancery.RunningNode.Refused;
import org.chancery.console.shell.Texts;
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

    private final Texts texts = new Texts(List.of("org.chancery.shards", "org.chancery.console.messages"));
    private final Terminal terminal;

    ShardsCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    /** @param arguments the node's URL, the user name, then the subcommand */
    public static void main(String[] arguments) {
        System.exit(new ShardsCommand(Terminal.ofProcess()).run(List.of(arguments)));
    }

    int run(List<String> arguments) {
        boolean list = arguments.size() == 3 && arguments.get(2).equals("list");
        boolean add = arguments.size() > 4 && arguments.get(2).equals("add");
        if (!list && !add || arguments.get(1).isEmpty()) {
            terminal.err().println(say("usage"));
            return 1;
        }
        RunningNode node = new RunningNode(arguments.getFirst(), terminal);
        if (list) {
            return node.as(arguments.get(1), () -> list(node));
        }
        List<String> jurisdictions = arguments.subList(4, arguments.size());
        terminal.err().println(say("shards.sure.text", String.join(say("list.and"), jurisdictions)));
        return node.as(arguments.get(1), () -> add(node, arguments.get(3), jurisdictions));
    }

    private int add(RunningNode node, String name, List<String> jurisdictions)
            throws IOException, InterruptedException, Refused {
        node.post(SHARDS, Map.of("name", name, "jurisdictions", jurisdictions));
        terminal.out().println(say("added", name));
        return 0;
    }

    private int list(RunningNode node) throws IOException, InterruptedException, Refused {
        for (JsonNode shard : node.get(SHARDS)) {
            StringJoiner jurisdictions = new StringJoiner(say("list.and")).setEmptyValue(say("shard.others"));
            shard.path("jurisdictions").forEach(code -> jurisdictions.add(code.asString()));
            terminal.out()
                    .println(say(
                            "shard",
                            known(shard, "name"),
                            say("availability." + known(shard, "state")),
                            known(shard, "leader"),
                            known(shard, "entries"),
                            jurisdictions));
            if (shard.hasNonNull("trouble")) {
                terminal.out().println("  " + known(shard, "trouble"));
            }
        }
        return 0;
    }

    private static String known(JsonNode shard, String member) {
        return shard.hasNonNull(member) ? shard.path(member).asString() : "–";
    }

    private String say(String key, Object... values) {
        return texts.getTranslation(key, terminal.locale(), values);
    }
}
