package org.chancery.features.city.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.chancery.console.shell.MessageBundles;
import org.chancery.features.city.planning.PlanningException;
import org.chancery.features.city.planning.SignalNetwork;
import org.chancery.features.city.planning.TrafficForecast;
import org.chancery.features.city.planning.TrafficForecast.Alternative;
import org.chancery.features.city.planning.TrafficForecaster;
import org.chancery.features.city.planning.TrafficForecaster.Controllers;
import org.chancery.features.city.planning.TrafficPlan;
import org.chancery.features.city.planning.TurningCounts;
import org.chancery.terminal.CliTerminal;
import org.chancery.terminal.CommandFailedException;
import org.chancery.terminal.ExitCodes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code chancery city plan}. It needs no node. */
@Command(name = "plan", description = "Propose signal timings from turning counts. It changes no signal.")
final class CityPlanCommand implements Callable<Integer> {

    @Parameters(index = "0", paramLabel = "NETWORK", description = "A SUMO network (.net.xml).")
    private Path networkFile;

    @Parameters(index = "1", paramLabel = "COUNTS", description = "CSV with the columns from, to, start and vehicles.")
    private Path countsFile;

    @Option(
            names = "--timings",
            paramLabel = "FILE",
            description = "A SUMO file with the timings in use, if they differ from the network's.")
    private List<Path> timings = new ArrayList<>();

    @Option(names = "--actuated", description = "The controllers can follow detectors.")
    private boolean actuated;

    @Option(names = "--output", paramLabel = "FILE", description = "Where to save the plan. Default: `plan.add.xml`.")
    private Path output = Path.of("plan.add.xml");

    private final CliTerminal terminal;

    CityPlanCommand(CliTerminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        if (Files.exists(output) || !Files.isDirectory(output.toAbsolutePath().getParent())) {
            throw new CommandFailedException(text("city.plan.output", output));
        }
        try {
            SignalNetwork network = SignalNetwork.read(
                    Stream.concat(Stream.of(networkFile), timings.stream()).toList());
            TrafficForecaster forecaster = TrafficForecaster.SUMO.create(network);
            TurningCounts counts = TurningCounts.read(countsFile, network);
            terminal.err().println(text("city.plan.working"));
            return report(forecaster.forecastPlans(
                    counts, actuated ? Controllers.ACTUATED : Controllers.FIXED_TIME, List.of(), List.of()));
        } catch (PlanningException e) {
            String reason = text(e.messageKey(), e.detail());
            if (!List.of("unfit", "gridlocked").contains(e.code())) {
                throw new CommandFailedException(reason + " " + text("city.plan.unsaved"));
            }
            terminal.out().println(reason);
            return ExitCodes.NEGATIVE;
        }
    }

    private int report(TrafficForecast forecast) throws IOException {
        forecast.overloadedRoads().forEach(edge -> print("city.plan.overloaded", edge));
        print("city.plan.fit", forecast.fit());
        for (Alternative alternative : forecast.alternatives()) {
            TrafficForecast.Range change = alternative.percent();
            print("city.plan.forecast", alternative.plan().name(), change.mean(), change.best(), change.worst());
        }
        if (forecast.recommended().isEmpty()) {
            print("city.plan.keep", TrafficForecast.MIN_GAIN_PERCENT);
            return ExitCodes.NEGATIVE;
        }
        TrafficPlan best = forecast.recommended().orElseThrow().plan();
        Files.writeString(output, best.toXml());
        print("city.plan.saved", best.name(), output, best.hash());
        return ExitCodes.OK;
    }

    private void print(String key, Object... values) {
        terminal.out().println(text(key, values));
    }

    private String text(String key, Object... values) {
        return new MessageBundles(List.of("org.chancery.features.city.messages"))
                .getTranslation(key, terminal.locale(), values);
    }
}
