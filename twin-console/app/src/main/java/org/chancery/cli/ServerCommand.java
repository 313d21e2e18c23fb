package org.chancery.cli;

import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.chancery.engine.api.module.EngineModules;
import org.chancery.startup.DataDirectoryMode;
import org.chancery.terminal.CliTerminal;
import org.chancery.terminal.CommandFailedException;
import picocli.CommandLine.Option;

/** A command that starts nodes. It returns when they are ready and leaves them running. */
abstract class ServerCommand implements Callable<Integer> {

    @Option(
            names = "--port",
            paramLabel = "PORT",
            defaultValue = "${env:SERVER_PORT:-8080}",
            description = "The console's port. Default: `SERVER_PORT`, or 8080.")
    int port;

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            description = "`prod`, or `demo` with public passwords. Default: `SPRING_PROFILES_ACTIVE`, else the "
                    + "data directory's, else `demo`.")
    private String profile;

    @Option(names = "--city", description = "Add the twin of a simulated city. The data directory keeps this choice.")
    private boolean city;

    ServerCommand(CliTerminal terminal) {
        profile = terminal.environment().getOrDefault("SPRING_PROFILES_ACTIVE", "");
    }

    String profile(Path data) {
        return profile.isEmpty() ? (DataDirectoryMode.isProduction(data) ? "prod" : "demo") : profile;
    }

    boolean withCity() {
        if (city && !EngineModules.isInstalled("city")) {
            throw new CommandFailedException(
                    "This installation has no city module. Nothing was started; leave out --city.");
        }
        return city;
    }
}
