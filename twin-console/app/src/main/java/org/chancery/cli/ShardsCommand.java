package org.chancery.cli;

import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.chancery.terminal.CliTerminal;
import org.chancery.terminal.NodeApiClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** The command-line equivalent of the 'Shards' page. */
@Command(name = "shards", description = "List or add the shards of a running node.")
final class ShardsCommand {

    private static final String SHARDS = "/api/shards";

    @Mixin
    private final NodeApiClient client;

    private final CliTerminal terminal;

    ShardsCommand(CliTerminal terminal) {
        this.terminal = terminal;
        this.client = new NodeApiClient(terminal);
    }

    @Command(name = "add", description = "Add a shard. This cannot be undone.")
    void add(
            @Parameters(index = "0", paramLabel = "NAME", description = "The shard's name.") String name,
            @Parameters(
                            index = "1..*",
                            arity = "1..*",
                            paramLabel = "JURISDICTION",
                            description = "The shard gets new cases whose jurisdiction starts with this code.")
                    List<String> jurisdictions)
            throws InterruptedException {
        String codes = String.join(terminal.message("list.and"), jurisdictions);
        terminal.err().println(terminal.message("shards.sure.text", codes));
        client.post(SHARDS, Map.of("name", name, "jurisdictions", jurisdictions));
        terminal.print("shards.added", name);
    }

    @Command(name = "list", description = "List the shards as this node sees them.")
    void list() throws InterruptedException {
        for (JsonNode shard : client.get(SHARDS)) {
            StringJoiner jurisdictions =
                    new StringJoiner(terminal.message("list.and")).setEmptyValue(terminal.message("shard.others"));
            shard.path("jurisdictions").forEach(code -> jurisdictions.add(code.asString()));
            terminal.print(
                    "shards.shard",
                    fieldOrDash(shard, "name"),
                    terminal.message("availability." + fieldOrDash(shard, "state")),
                    fieldOrDash(shard, "leader"),
                    fieldOrDash(shard, "entries"),
                    jurisdictions);
            if (shard.hasNonNull("trouble")) {
                terminal.out().println("  " + fieldOrDash(shard, "trouble"));
            }
        }
    }

    private static String fieldOrDash(JsonNode shard, String field) {
        return shard.hasNonNull(field) ? shard.path(field).asString() : "–";
    }
}
