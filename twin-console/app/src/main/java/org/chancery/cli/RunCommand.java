package org.chancery.cli;

import java.util.LinkedHashMap;
import java.util.Map;
import org.chancery.Application;
import org.chancery.terminal.CliTerminal;
import org.chancery.terminal.ExitCodes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Starts a node in this process. */
@Command(
        name = "run",
        description = {
            "Start a node and its console.",
            "A new data directory gets three voters on this machine. An existing one resumes where it stopped."
        })
final class RunCommand extends ServerCommand {

    @Mixin
    private NodeOptions options;

    @Option(names = "--empty", description = "Do not fill a new demo with example cases.")
    private boolean empty;

    RunCommand(CliTerminal terminal) {
        super(terminal);
    }

    @Override
    public Integer call() {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("server.port", String.valueOf(port));
        settings.put("spring.profiles.active", profile(options.data));
        settings.put("chancery.example-cases", String.valueOf(!empty));
        if (withCity()) {
            settings.put("chancery.city.enabled", "true");
            settings.put("chancery.city.simulated", "true");
        }
        Application.node().run(options.springArguments(options.data, settings));
        return ExitCodes.OK;
    }
}
