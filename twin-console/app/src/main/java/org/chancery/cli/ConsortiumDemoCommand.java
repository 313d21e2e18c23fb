package org.chancery.cli;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.chancery.terminal.CliTerminal;
import org.chancery.terminal.CommandFailedException;
import org.chancery.terminal.ExitCodes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs a demo cluster in which each node belongs to another organisation. The demo's own module enrols them. */
@Command(
        name = "consortium",
        description = {
            "Start four organisations that share one ledger.",
            "They are `city-hall`, `market`, `tax` and `social-security`, on the four ports after PORT. Each can be made to lie."
        })
final class ConsortiumDemoCommand extends ServerCommand {

    /** In each node's directory, this file lists the organisations in the order of their nodes: a name and a host on each line. */
    private static final String MEMBERS_FILE = "demo-members";

    private static final List<Office> OFFICES = List.of(
            new Office("city-hall", "City Hall", "市政务服务中心", "#12304f"),
            new Office("market", "Market Regulation", "市场监督管理局", "#7a1f1f"),
            new Office("tax", "Tax Bureau", "税务局", "#14502e"),
            new Office("social-security", "Social Security", "社会保障中心", "#4b2a73"));

    private record Office(String name, String english, String chinese, String colour) {}

    @Option(names = "--data", paramLabel = "DIR", description = "The directory for all nodes. Default: `consortium`.")
    private Path directory = Path.of("consortium");

    private final CliTerminal terminal;

    ConsortiumDemoCommand(CliTerminal terminal) {
        super(terminal);
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        ClusterCommand cluster = new ClusterCommand(terminal, OFFICES.size(), directory.toAbsolutePath(), port);
        Path first = cluster.nodeDirectory(1);
        if (!profile(first).equals("demo") || withCity()) {
            throw new CommandFailedException("This demo needs the demo profile, and has no city. Nothing was started.");
        }
        if (Files.exists(first) && !Files.exists(first.resolve(MEMBERS_FILE))) {
            throw new CommandFailedException("The directory " + directory
                    + " is not from this demo. Nothing was changed. Name a new directory with --data.");
        }
        cluster.prepare();
        List<NodeProcess> processes = new ArrayList<>();
        for (Office office : OFFICES) {
            Path data = cluster.nodeDirectory(processes.size() + 1);
            Files.write(
                    data.resolve(MEMBERS_FILE),
                    OFFICES.stream().map(each -> each.name() + " " + host(each)).toList());
            // A command line cannot carry Chinese in every locale.
            Path look = Files.writeString(
                    data.resolve("look.yaml"),
                    "chancery.office: {name-en: %s, name-zh: %s, colour: '%s'}%n"
                            .formatted(office.english(), office.chinese(), office.colour()));
            List<String> options = List.of(
                    "--profile=demo",
                    "--empty",
                    "--set=chancery.mail.console=http://" + host(office),
                    "--set=spring.config.import=file:" + look);
            processes.add(new NodeProcess(office.name(), data, portOf(office), options, terminal.out()));
        }
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() -> processes.parallelStream().forEach(NodeProcess::close)));
        processes.forEach(NodeProcess::start);
        processes.forEach(NodeProcess::awaitReady);
        PrintStream out = terminal.out();
        out.printf(
                "%nFour organisations are ready. On the first start, wait until the log says 'A new roster is in force'.%n%n");
        OFFICES.forEach(office -> out.printf("  %-18s http://%s/%n", office.english(), host(office)));
        out.printf(
                "%nRegister a company at City Hall, and decide at the others. 'Lie' in the header makes one dishonest.%nStop with Ctrl-C.%n");
        out.flush();
        return ExitCodes.OK;
    }

    private int portOf(Office office) {
        return port + 1 + OFFICES.indexOf(office);
    }

    /** Each organisation has its own host name, because browsers share cookies between the ports of one host. */
    private String host(Office office) {
        return office.name() + ".localhost:" + portOf(office);
    }
}
