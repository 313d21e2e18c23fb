package org.chancery.features.city.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.chancery.features.city.planning.SumoInstallation;
import org.chancery.features.city.planning.TripStatistics;
import org.chancery.ledger.Sha256;
import org.chancery.terminal.CliTerminal;
import org.chancery.terminal.ExitCodes;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Plans for a crossing that gives a busy road and a quiet one the same green. */
@Requires(Tool.SUMO)
@Tag(Suite.INTEROP)
class CityPlanCommandIT {

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private SumoInstallation sumo;

    @TempDir
    private Path directory;

    @BeforeEach
    void buildCrossing() throws IOException {
        sumo = SumoInstallation.find().orElseThrow();
        Files.writeString(directory.resolve("nodes.xml"), """
                <nodes><node id="J" x="0" y="0" type="traffic_light"/><node id="W" x="-400" y="0"/>
                <node id="E" x="400" y="0"/><node id="S" x="0" y="-400"/><node id="N" x="0" y="400"/></nodes>""");
        Files.writeString(directory.resolve("edges.xml"), """
                <edges><edge id="west" from="W" to="J"/><edge id="east" from="J" to="E"/>
                <edge id="south" from="S" to="J"/><edge id="north" from="J" to="N"/></edges>""");
        sumo.run("netconvert", directory, "-n nodes.xml -e edges.xml -o crossing.net.xml");
    }

    @Test
    void recommendedPlanShortensTripsThatThePlannerNeverSaw() throws IOException {
        assertThat(plan("west,east,7:00,160\nsouth,north,07:00,25\nwest,east,07:15,160\nsouth,north,07:15,25"))
                .isEqualTo(ExitCodes.OK);

        String saved = Files.readString(directory.resolve("plan.add.xml"));
        assertThat(printed()).contains("Recommended: fixed-", Sha256.hex(saved));
        assertThat(saved).doesNotContain("actuated");
        assertThat(drive(" -a plan.add.xml").changeFrom(drive(""))).isLessThan(-5);
    }

    @Test
    void countsThatTheCrossingCannotCarryGiveNoForecast() throws IOException {
        assertThat(plan("west,east,07:00,900\nsouth,north,07:00,900")).isEqualTo(ExitCodes.NEGATIVE);

        assertThat(printed()).contains("There is no forecast", "at only 0% of the approaches");
        assertThat(directory.resolve("plan.add.xml")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            east,west,07:00,5                   | Row 2 names a turn that the network does not have
            west,east,07:12,5                   | Row 2 needs a start at a multiple of five minutes
            west,east,07:00,many                | Row 2 needs
            west,east                           | Row 2 needs
            west,east,07:00,5;west,east,07:00,6 | Row 3 repeats
            west,east,07:00,5                   | have no counts: south.
            west,east,07:00,0                   | must have some vehicles
            west,east,07:00,5;west,east,17:00,5 | at most 4 hours
            """)
    void badCountsAreExplained(String rows, String message) {
        assertThatThrownBy(() -> plan(rows.replace(';', '\n'))).hasMessageContainingAll(message, "No plan was saved.");
    }

    private int plan(String rows) throws IOException {
        PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
        CityPlanCommand command =
                new CityPlanCommand(new CliTerminal(Locale.ENGLISH, out, out, Map.of(), Optional::empty));
        Path counts = Files.writeString(directory.resolve("counts.csv"), "from,to,start,vehicles\n" + rows);
        new CommandLine(command)
                .parseArgs(
                        directory.resolve("crossing.net.xml").toString(),
                        counts.toString(),
                        "--output=" + directory.resolve("plan.add.xml"));
        return command.call();
    }

    private TripStatistics drive(String options) throws IOException {
        Files.writeString(directory.resolve("real.xml"), """
                <routes><flow id="busy" from="west" to="east" end="1800" probability="0.178"/>
                <flow id="quiet" from="south" to="north" end="1800" probability="0.028"/></routes>""");
        sumo.run("sumo", directory, "-n crossing.net.xml -r real.xml --seed 7 " + TripStatistics.OPTIONS + options);
        return TripStatistics.read(directory);
    }

    private String printed() {
        return output.toString(StandardCharsets.UTF_8);
    }
}
