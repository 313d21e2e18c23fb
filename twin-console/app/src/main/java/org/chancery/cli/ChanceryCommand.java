package org.chancery.cli;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import org.chancery.audit.witness.WitnessCommand;
import org.chancery.engine.node.EngineNode;
import org.chancery.ledger.raft.keyadmin.LogKeyAdmin;
import org.chancery.terminal.CliTerminal;
import org.chancery.terminal.CommandExtension;
import org.chancery.terminal.ExitCodes;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** The application's entry point. Parses the command line, runs a subcommand and reports its errors. */
@Command(
        name = "chancery",
        description = "Runs public services as BPMN processes on a tamper-evident ledger.",
        scope = ScopeType.INHERIT,
        mixinStandardHelpOptions = true,
        versionProvider = ChanceryCommand.VersionProvider.class,
        usageHelpWidth = 100,
        commandListHeading = "%nCommands:%n",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:Success, or a positive verdict.",
            "1:A negative verdict (verify, witness, audit, repair, doctor, service and migrate only).",
            "2:The command could not run."
        })
public final class ChanceryCommand {

    @Spec
    private CommandSpec spec;

    @Option(names = "--stacktrace", scope = ScopeType.INHERIT, description = "Print the stack trace of a fatal error.")
    private boolean stackTrace;

    private final CliTerminal terminal;

    private ChanceryCommand(CliTerminal terminal) {
        this.terminal = terminal;
    }

    public static void main(String[] arguments) {
        CommandLine cli = create(CliTerminal.system());
        int exitCode = cli.execute(arguments);
        // After a successful start, a server's own threads keep the process alive.
        if (exitCode != ExitCodes.OK || !(selected(cli.getParseResult()) instanceof ServerCommand)) {
            System.exit(exitCode);
        }
    }

    static CommandLine create(CliTerminal terminal) {
        ChanceryCommand root = new ChanceryCommand(terminal);
        CommandLine cli = new CommandLine(root)
                .addSubcommand(new InitCommand(terminal))
                .addSubcommand(new RunCommand(terminal))
                .addSubcommand(new DoctorCommand(terminal))
                .addSubcommand(new ClusterCommand(terminal))
                .addSubcommand(new JoinCommand(terminal))
                .addSubcommand(new UserCommand(terminal))
                .addSubcommand(new RecoverAdminCommand(terminal))
                .addSubcommand(new NodesCommand(terminal))
                .addSubcommand(new MembersCommand(terminal))
                .addSubcommand(new ShardsCommand(terminal))
                .addSubcommand(VerifySubcommand.create(terminal))
                .addSubcommand(new WitnessCommand(
                        terminal.locale(),
                        terminal.out(),
                        terminal.err(),
                        Optional.of(EngineNode::newConformanceChecker)))
                .addSubcommand(new AuditCommand(terminal))
                .addSubcommand(new RepairCommand(terminal))
                .addSubcommand(new BackupCommand(terminal))
                .addSubcommand(new RestoreCommand(terminal))
                .addSubcommand(new RekeyCommand(terminal))
                .addSubcommand(new KeysCommand(terminal))
                .addSubcommand(ServiceCommand.create(terminal))
                .addSubcommand(new CommandLine(new MigrateCommand.Parent()).addSubcommand(new MigrateCommand(terminal)))
                .addSubcommand(new CommandLine(new FederationCommand.Parent())
                        .addSubcommand(new OfficeDemoCommand(terminal))
                        .addSubcommand(new ConsortiumDemoCommand(terminal))
                        .addSubcommand(new FederationCommand(terminal)));
        for (CommandExtension feature : ServiceLoader.load(CommandExtension.class)) {
            feature.parent().map(cli.getSubcommands()::get).orElse(cli).addSubcommand(feature.createCommand(terminal));
        }
        return cli.addSubcommand(new HelpCommand())
                .registerConverter(LogKeyAdmin.Officer.class, KeysCommand::parseOfficer)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setExpandAtFiles(false) // a file to verify must never be read as options
                .setOut(new PrintWriter(terminal.out(), true, StandardCharsets.UTF_8))
                .setErr(new PrintWriter(terminal.err(), true, StandardCharsets.UTF_8))
                .setExecutionStrategy(root::execute)
                .setParameterExceptionHandler((invalid, arguments) -> root.reportUsageError(invalid))
                .setExecutionExceptionHandler((failure, command, parsed) -> root.reportFailure(failure));
    }

    @Command(
            name = "completion",
            description = {
                "Print a completion script for Bash and Zsh.",
                "Load it with `source <(chancery completion)`."
            })
    void printCompletionScript() {
        terminal.out().print(AutoComplete.bash(spec.name(), spec.commandLine()));
    }

    private static Object selected(ParseResult parsed) {
        return parsed.asCommandLineList().getLast().getCommand();
    }

    private int execute(ParseResult parsed) {
        if (parsed.hasSubcommand()
                && Set.of("witness", "migrate", "service")
                        .contains(parsed.subcommand().commandSpec().name())) {
            // must precede any logging: these commands print their own status messages
            System.setProperty("logback.configurationFile", "quiet-logback.xml");
        }
        try {
            return new CommandLine.RunLast().execute(parsed);
        } catch (Error failure) { // if uncaught, the exit code would be 1, which is a verdict
            return reportFailure(failure);
        }
    }

    private int reportUsageError(ParameterException invalid) {
        String problem = invalid.getMessage().replaceAll("^Error: |\\.$", "").replaceAll("[\\p{Cc}\\p{Cf}]", " ");
        String command = invalid.getCommandLine().getCommandSpec().qualifiedName();
        return terminal.fail(terminal.message("usage-error", problem, command));
    }

    private int reportFailure(Throwable failure) {
        if (stackTrace) {
            failure.printStackTrace(terminal.err());
        }
        return terminal.fail(FailureFormatter.describe(failure));
    }

    /** Reads the version from the jar's manifest. */
    static final class VersionProvider implements IVersionProvider {
        @Override
        public String[] getVersion() {
            String version = ChanceryCommand.class.getPackage().getImplementationVersion();
            return new String[] {"Chancery " + Objects.requireNonNullElse(version, "(not packaged)")};
        }
    }
}
