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
import org.chancery.features.city.planning.SignalPlanner;
import org.chancery.features.city.planning.SignalPlanner.Controllers;
import org.chancery.features.city.planning.SignalPlanner.Forecast;
import org.chancery.features.city.planning.SumoInstallation;
import org.chancery.features.city.planning.TurningCounts;
import org.chancery.terminal.CliTerminal;
import org.chancery.terminal.CommandFailedException;
import org.chancery.terminal.ExitCodes;
import org.springframework.util.FileSystemUtils;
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
        return switch (advise()) {
            case SignalPlanner.NoForecast(double fit, boolean gridlocked) -> {
                print(gridlocked ? "city.plan.gridlocked" : "city.plan.unfit", fit, SignalPlanner.MIN_FIT);
                yield ExitCodes.NEGATIVE;
            }
            case SignalPlanner.Forecasts all -> report(all);
        };
    }

    private SignalPlanner.Advice advise() throws IOException {
        Path directory = Files.createTempDirectory("chancery-plan");
        try {
            SumoInstallation sumo = SumoInstallation.find().orElseThrow(() -> new PlanningException("no-sumo", "sumo"));
            SignalNetwork network = SignalNetwork.read(
                    Stream.concat(Stream.of(networkFile), timings.stream()).toList());
            TurningCounts counts = TurningCounts.read(countsFile, network);
            terminal.err().println(text("city.plan.working"));
            return new SignalPlanner(sumo, network)
                    .advise(counts, actuated ? Controllers.ACTUATED : Controllers.FIXED_TIME, directory);
        } catch (PlanningException e) {
            throw new CommandFailedException(text(e.messageKey(), e.detail()) + " " + text("city.plan.unsaved"));
        } finally {
            FileSystemUtils.deleteRecursively(directory);
        }
    }

    private int report(SignalPlanner.Forecasts all) throws IOException {
        print("city.plan.fit", all.fit());
        for (Forecast forecast : all.forecasts()) {
            print(
                    "city.plan.forecast",
                    forecast.plan().name(),
                    forecast.change(),
                    forecast.bestChange(),
                    forecast.worstChange());
        }
        if (all.recommended().isEmpty()) {
            print("city.plan.keep", SignalPlanner.MIN_GAIN_PERCENT);
            return ExitCodes.NEGATIVE;
        }
        Forecast best = all.recommended().orElseThrow();
        Files.writeString(output, best.plan().toXml());
        print("city.plan.saved", best.plan().name(), output, best.plan().hash());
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
